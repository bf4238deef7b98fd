# shellcheck shell=bash
# Runs named scenarios. Those of a group share their nodes and run in order; groups run side by side. After a failure the rest of
# the group gets new nodes. The script that reads this file defines set_up, which starts nodes and removes them on exit, and fail.
#
# With SCENARIO_REPORTS set, that folder gets NAME.log for each scenario that began, and NAME.passed for each that passed.

scenario_names=()
declare -A scenario_group scenario_command called_once

# scenario GROUP NAME COMMAND…
scenario() {
  scenario_names+=("$2")
  scenario_group[$2]=$1
  scenario_command[$2]=$(printf '%q ' "${@:3}")
}

# once FUNCTION: a precondition, which an earlier scenario may have established on these nodes.
once() {
  [ -z "${called_once[$1]:-}" ] || return 0
  called_once[$1]=yes
  "$1"
}

stop_jobs_on_signal() { trap 'jobs -p | xargs -r kill; wait; exit 1' TERM INT; }

# run_until_failure NAME…
run_until_failure() {
  local current started shell=$BASHPID
  exec 4>&1 >"$reports/$1.log" 2>&1
  set -E
  trap '[ "$BASHPID" != "$shell" ] || fail "status $? of $BASH_COMMAND in ${FUNCNAME[*]}"' ERR
  set_up 4>&-
  touch "$reports/${scenario_group[$1]}.ready"
  for current; do
    exec >>"$reports/$current.log" 2>&1
    started=$SECONDS
    eval "${scenario_command[$current]}" 4>&-
    touch "$reports/$current.passed"
    echo "passed  $current ($((SECONDS - started)) s)" >&4
  done
}

# run_group NAME…
run_group() {
  stop_jobs_on_signal
  while (($#)); do
    run_until_failure "$@" &
    wait $! || true
    while (($#)) && [ -e "$reports/$1.passed" ]; do shift; done
    (($#)) || break
    printf 'FAILED  %s\n%s\n' "$1" "$(<"$reports/$1.log")"
    # Nodes that never started will not start for the next scenario either.
    [ -e "$reports/${scenario_group[$1]}.ready" ] || break
    shift
  done
}

# select_scenarios [--list | NAME OR GROUP…]: sets $selected.
select_scenarios() {
  local name
  selected=()
  if [ "$*" = --list ]; then
    for name in "${scenario_names[@]}"; do echo "${scenario_group[$name]} $name"; done
    exit 0
  fi
  for name; do
    if [[ " ${scenario_names[*]} ${scenario_group[*]} " != *" $name "* ]]; then
      echo "error: there is no scenario or group \"$name\"; $0 --list names them" >&2
      exit 64
    fi
  done
  for name in "${scenario_names[@]}"; do
    if [[ $# = 0 || " $* " = *" $name "* || " $* " = *" ${scenario_group[$name]} "* ]]; then selected+=("$name"); fi
  done
}

run_scenarios() {
  local name group names failed=()
  local -A members
  reports=${SCENARIO_REPORTS:-$(mktemp -d -t mesh-scenarios-XXXXXX)}
  [ -n "${SCENARIO_REPORTS:-}" ] || trap 'rm -rf "$reports"' EXIT
  mkdir -p "$reports"
  for name in "${selected[@]}"; do
    members[${scenario_group[$name]}]+=" $name"
    rm -f "$reports/$name".{log,passed} "$reports/${scenario_group[$name]}.ready"
  done
  stop_jobs_on_signal
  for group in "${!members[@]}"; do
    read -ra names <<<"${members[$group]}"
    run_group "${names[@]}" &
    # Starting nodes takes all processors, so one group does it at a time.
    while [ ! -e "$reports/$group.ready" ] && kill -0 $! 2>/dev/null; do sleep 0.5; done
  done
  wait
  for name in "${selected[@]}"; do
    [ -e "$reports/$name.passed" ] || failed+=("$name")
  done
  if ((${#failed[@]})); then
    echo "not passed: ${failed[*]}"
    exit 1
  fi
  echo "all passed"
}
