# shellcheck shell=sh
# Shared by config and postinst. It is copied into both, because config runs before the package is unpacked.

settings=${DPKG_ROOT:-}/etc/parley/node.toml
data=${DPKG_ROOT:-}/var/lib/parley

# Only the first installation and dpkg-reconfigure ask and change settings. The argument is the version that was
# configured before.
takes_answers() {
  [ -z "$1" ] || [ "${DEBCONF_RECONFIGURE:-}" ]
}

# Prints the value of a setting above the first table; nothing if it is not set.
setting() {
  [ ! -f "$settings" ] ||
    sed -n -E "/^[[:space:]]*\[/q; s/^[[:space:]]*$1[[:space:]]*=[[:space:]]*[\"']([^\"']*)[\"'].*/\1/p" "$settings"
}
