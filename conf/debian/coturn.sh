# shellcheck shell=sh
# Shared by config and preinst. It is copied into both, because they run before the package is unpacked.

has_own_coturn() {
  dpkg-query --show --showformat '${db:Status-Status}' coturn 2>/dev/null | grep -Eq '^(installed|triggers-)' ||
    { [ -d "${DPKG_ROOT:-}/run/systemd/system" ] && systemctl --quiet is-active coturn.service; }
}

# apt unpacks this package before it configures coturn, whose postinst would start an open relay. The drop-in is not a
# file of this package, because it must stay for as long as coturn does.
disable_stock_coturn() {
  drop_in=/etc/systemd/system/coturn.service.d/disabled-by-parley.conf
  mkdir -p "${DPKG_ROOT:-}${drop_in%/*}"
  cat >"${DPKG_ROOT:-}$drop_in" <<END
# Parley runs coturn as parley-turn.service. The default configuration of coturn.service relays for anybody.
# To use coturn.service too, set up authentication and a free port in /etc/turnserver.conf, and delete this file.
[Unit]
ConditionPathExists=!$drop_in
END
}
