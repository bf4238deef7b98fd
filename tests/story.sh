# shellcheck shell=bash
# The four lines of the manual's sharing example, run as a reader would paste them.
#
#   TICKET=$(story_run 1 on_server)
#   story_run 2 as_alice
#   LINK=$(story_run 3 as_alice)       # shares photos/ in the runner's current directory
#   story_run 4 as_bob

story_page=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../docs/examples.md")

# story_line N: prints that line of the example, without its prompt and comment.
story_line() {
  local lines
  mapfile -t lines < <(sed -n '/^## Send a private folder/,/^## / { s/ *#.*//; s/^[a-z]*[$] //p; }' "$story_page")
  if [[ ${#lines[@]} != 4 || $1 != [1-4] || ${lines[$1 - 1]} != 'mesh '* ]]; then
    echo "error: no line $1: the sharing example of $story_page must be four mesh commands" >&2
    return 1
  fi
  echo "${lines[$1 - 1]}"
}

# story_run N RUNNER…: calls the runner with the line's words, "mesh" first. $TICKET and $LINK are pasted in without
# quotes before bash reads the line, so one that needs quotes fails.
story_run() {
  local story_text
  story_text=$(story_line "$1") || return
  case $story_text in
    *TICKET*) story_text=${story_text/TICKET/"${TICKET:?line 1 printed no ticket}"} ;;
    *LINK*) story_text=${story_text/LINK/"${LINK:?line 3 printed no link}"} ;;
  esac
  # In an array, an operator such as & or ; is a syntax error instead of a second command.
  local story_words=()
  eval "story_words=($story_text)" || return
  "${@:2}" "${story_words[@]}"
}
