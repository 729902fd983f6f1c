# shellcheck shell=bash disable=SC2154 # The variables are those of `run`, which sources this file.
# Runs the commands of the page "Disaster recovery" as they stand. After each event, Ada's phone must go on chatting.

write_restic_settings() {
  block backup 'Off-site backups' | sed 's|sftp:.*|/srv/elsewhere|' >"$work/server/root/restic.env"
}

get_ready() {
  chapter "Prepare for recovery"
  eventually on server 'find /var/backups/parley -name root.key | grep .'
  follow server "$(block disaster-recovery 'Prepare for recovery')"
  shows 'Root key:.*Node key:.*Healthy'
  sed -n '/^Root key:/,/^Keep this text/p' "$work/screen" | grep '^ \|:$' >"$work/keys.txt"
  doctor_says 'The root key was saved' --json >/dev/null || fail "doctor does not know that the keys were saved"

  enter server 'parley backup'
  check server '! find "$(ls -d /var/backups/parley/* | tail -n 1)" -name root.key | grep .'
  check server '! find /var/lib/parley /var/backups/parley ! -user parley | grep .'
  write_restic_settings
  block backup 'Off-site backups' 2 >"$work/server/etc/cron.daily/parley-copy"
  follow server "$(block backup 'Off-site backups' 3)"
  cp -a "$work/server/srv/elsewhere" "$work/"
  eventually doctor_says '"ok","text":"The last backup on another disk' --json
  eventually on server 'parley doctor'
}

upgrade_fails() {
  chapter "Recover from a failed upgrade"
  enter server 'apt-get -qq update && apt-get -qq -y upgrade'
  shows 'could not start'
  follow server "$(block disaster-recovery 'Recover from a failed upgrade' | sed "s/VERSION/$newer/")" y
  shows 'Parley is running at'
  check server "apt-get -qq -y upgrade && dpkg-query --show parley | grep -F $newer"
  exchange 'after the failed upgrade'
}

disk_is_full() {
  chapter "The disk is full"
  on server 'cat /dev/zero >/var/cache/apt/archives/forgotten.deb' 2>/dev/null || true
  eventually doctor_says 'rejects writes.*https://chat.example.org/docs/run/disaster-recovery#the-disk-is-full'
  follow server "$(block disaster-recovery 'The disk is full')"
  check server 'parley restore --from /var/backups/parley --check'
  exchange 'after the full disk'
  follow server "$(block disaster-recovery 'The disk is full' 2)"
}

# server_is_gone HEADING
server_is_gone() {
  chapter "The server is gone. $1"
  replace_machine server
  if [[ $1 == 'Recover from a backup' ]]; then
    # The node at home must not help.
    on home 'systemctl stop parley'
    cp -a "$work/elsewhere" "$work/server/srv/"
    write_restic_settings
    follow server "$(block backup 'Off-site backups' 4)"
  fi
  cp "$work/keys.txt" "$work/server/root/"
  follow server "$(block disaster-recovery "$1")" chat.example.org restore
  eventually doctor_says 'The network has one admin.*The root key was saved' --json
  eventually on server '! parley doctor | grep "no valid certificate"'
  phone answer 'Ben before the upgrade' "Still here: $1"
  on home 'systemctl start parley'
  exchange "on the new server: $1"
  check server 'parley network invite'
}

restore_was_forgotten() {
  chapter "The server is gone, and the new one has founded a network"
  replace_machine server
  cp "$work/keys.txt" "$work/server/root/"
  enter server 'apt-get -qq install ./parley_*.deb' chat.example.org ''
  shows 'NEW network.* https://chat.example.org/docs/run/disaster-recovery'
  follow server "$(block disaster-recovery 'Discard a network created by mistake' && block disaster-recovery 'Recover from a replica' | sed 1d)"
  eventually doctor_says 'The network has one admin.*The root key was saved' --json
  eventually on server '! parley doctor | grep "no valid certificate"'
  exchange 'after the second attempt'
}

phone_is_lost() {
  chapter "An admin has lost their phone"
  follow server "$(block disaster-recovery 'An admin has lost their phone')" y
  rm -r "$work/phone"
  phone return "$(link_on_screen)"
  eventually doctor_says 'The network has one admin'
  # A closed group has to accept her new account. The group for everybody has done so by itself.
  group_name=General
  exchange 'with the new phone'
}

domain_changes() {
  chapter "Change the domain"
  add_dns_record talk.example.org 203.0.113.10
  follow server "$(block disaster-recovery 'Change the domain')" talk.example.org yes
  shows 'Passkeys do not move.*Parley is running at https://talk.example.org'
  exchange 'at the old address'
  phone move https://chat.example.org https://talk.example.org
  address=https://talk.example.org
  remove_dns_record chat.example.org
  on home 'systemctl restart parley'
  exchange 'at the new address'
}

home_is_broken_into() {
  chapter "Recover from a compromised node"
  local node link
  node=$(on home 'journalctl -u parley' | grep -o ' node=[0-9A-Za-z]*' | tail -n 1 | cut -d = -f 2)
  cp -a "$work/home/root" "$work/ben"
  replace_machine home
  cp -a "$work/ben/." "$work/home/root"
  follow server "$(block disaster-recovery 'A node without the root key' | sed "s/NODE/$node/")"
  shows "Nodes:.*$node"
  link=$(link_on_screen)
  enter home 'apt-get -qq install ./parley_*.deb' '' "$link"
  exchange 'with the new node'
  eventually on server 'parley doctor --json | grep "\"code\":\"nodes\",\"risk\":\"ok\""'
}

server_is_broken_into() {
  chapter "The first server was broken into"
  address=https://chat.example.org
  add_dns_record chat.example.org 203.0.113.10
  replace_machine server
  follow server "$(block disaster-recovery 'The node with the root key')" chat.example.org ''
  rm -r "$work/phone"
  phone found "$(link_on_screen)" >/dev/null
}
