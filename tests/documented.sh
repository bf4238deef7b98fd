# shellcheck shell=bash
# Takes commands and files from the manual, so that a test fails when a page is wrong.

documented_pages=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../docs")

# documented PAGE HEADING LANGUAGE [N]: prints the Nth block of that language under the heading.
documented() {
  awk -v heading="$2" -v language="$3" -v wanted="${4:-1}" '
    /^```/ { fenced = !fenced; printing = fenced && section == heading && substr($0, 4) == language && ++count == wanted; next }
    !fenced && sub(/^#+ /, "") { section = $0 }
    printing { print; found = 1 }
    END { exit !found }' "$documented_pages/$1" || { echo "error: the manual has no such block: $*" >&2 && return 1; }
}

# as_documented PAGE HEADING [N [SED-SCRIPT]]: runs those commands in this shell, after the script has replaced their examples.
as_documented() {
  local commands
  commands=$(documented "$1" "$2" sh "${3:-1}") || return
  eval "$(sed "${4:-}" <<<"$commands")"
}
