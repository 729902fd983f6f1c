# shellcheck shell=bash disable=SC2154 # The script that sources this file has `fail` and the directory $work.
# Reads the commands of the operator's guides, so that a test runs them as they are printed, and forgets none.

docs=src/main/resources/docs/run

# Prints each line of code of a page as PAGE "HEADING" NUMBER, a tab, and the line.
code_lines() {
  awk -v page="$1" '
    /^ *```/ { if (inside = !inside) number++; indent = index($0, "`"); next }
    !inside && /^#/ { sub(/^#+ /, ""); heading = $0; number = 0 }
    inside { printf "%s \"%s\" %d\t%s\n", page, heading, number, substr($0, indent) }' "$docs/$1.md"
}

# block PAGE HEADING [NUMBER]: prints a block of code below a heading, and notes that it was used.
block() {
  local name="$1 \"$2\" ${3:-1}"
  echo "$name" >>"$work/used-blocks"
  code_lines "$1" | grep -F "$name"$'\t' | cut -f 2- | grep . || fail "there is no block $name"
}

# inline PAGE COMMAND: prints a command that the page has in a sentence or a table.
inline() {
  grep -qF "\`$2\`" "$docs/$1.md" || fail "$1.md does not say: $2"
  echo "$2"
}

# not_run PAGE HEADING NUMBER REASON
not_run() {
  block "$1" "$2" "$3" >/dev/null
  echo "Not run here: $1.md, \"$2\", block $3: $4"
}

# require_all_blocks PAGE…
require_all_blocks() {
  local page unused
  unused=$(for page; do code_lines "$page"; done | cut -f 1 | uniq | grep -vxFf "$work/used-blocks") || return 0
  fail "no test has run these blocks:"$'\n'"$unused"
}
