# shellcheck shell=bash disable=SC2154 # The variables are those of machines.sh and of the script that sources this file.
# What an operator does and sees on the machines of machines.sh. Each new machine gets the file $package.

source src/test/deployment/blocks.sh
steps=0

new_machine() {
  make_machine "$1"
  cp "$package" "$work/$1/srv/parley.deb"
  ln "$work/$1/srv/parley.deb" "$work/$1/root/parley_1.deb"
  # Packages ask their questions line by line also under sudo.
  echo 'Defaults env_keep += "DEBIAN_FRONTEND"' >"$work/$1/etc/sudoers.d/teletype"
  # From Debian 13 on, debconf would insist on a terminal, but the answers come from a pipe.
  sed -i '/-t STDIN || die/d' "$work/$1/usr/share/perl5/Debconf/FrontEnd/Teletype.pm"
  boot "$1"
  check "$1" '! command -v java'
}

replace_machine() {
  destroy "$1"
  new_machine "$1"
}

chapter() {
  printf '\n=== %s\n' "$1"
  steps=0
}

# Counts what the operator does: each command with its questions, each edited file, each task outside the machine.
step() {
  printf '\nStep %d: %s\n' $((++steps)) "$1"
}

# enter MACHINE COMMAND [ANSWER…]: a step at the terminal.
enter() {
  step "$1# $2"
  printf '%s\n' "${@:3}" | on "$1" "$2" 2>&1 | tee "$work/screen" | sed 's/^/  | /'
}

shows() {
  tr -s ' \n' ' ' <"$work/screen" | grep -q -- "$1" || fail "the screen does not show: $1"
}

link_on_screen() {
  grep -o 'https\?://[^ ]*#join=[A-Za-z0-9_-]\{20,\}' "$work/screen" || fail "the screen shows no link"
}

check() {
  on "$1" "$2" >"$work/check.log" 2>&1 || { cat "$work/check.log" && fail "on $1: $2"; }
}

# follow MACHINE COMMANDS [ANSWER…]: enters each line. Each gets the answers, and all that they show stays on the screen.
follow() {
  local line
  [[ $2 ]] || fail "there are no commands"
  : >"$work/screens"
  while read -r -u 3 line; do
    # Doctor exits with 1 as long as it has a warning.
    enter "$1" "$line" "${@:3}" || [[ $line == *doctor ]] || fail "on $1: $line"
    cat "$work/screen" >>"$work/screens"
  done 3<<<"$2"
  mv "$work/screens" "$work/screen"
  ((steps <= ${most_steps:-steps})) || fail "this took more than $most_steps commands"
  steps=0
}

doctor_says() {
  on server "parley doctor ${2:-}" | tee "$work/screen" || true
  tr -s ' \n' ' ' <"$work/screen" | grep -- "$1" >/dev/null
}

# show_logs EXIT_CODE: prints the nodes' logs after a failure.
show_logs() {
  local machine
  (($1 != 0)) || return 0
  for machine in "${!init[@]}"; do
    echo "The log of $machine:"
    on "$machine" 'journalctl --no-pager -n 40 -u parley -u "parley-turn*" -u "parley-bot@*"' || true
  done
}
