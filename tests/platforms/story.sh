# shellcheck shell=bash
# The sharing example's four lines on loopback, in the new folder $work. The data folders are server, alice and bob there.
source tests/story.sh
work=$(mktemp -d)
cp -r docs "$work/photos"
head -c 3000000 /dev/urandom >"$work/photos/größe.bin"
for user in server alice bob; do
  (umask 077 && mkdir "$work/$user")
  printf 'mesh.gateway.%s\n' loopback=true beacon-enabled=false port-mapping=false {link,admin,socks}-port=0 >"$work/$user/mesh.properties"
done

# end_story STATUS
end_story() {
  [ "$1" = 0 ] || tail -n 30 "$work"/*/node.log >&2 || true
  if [ -n "${mirror:-}" ]; then
    kill "$mirror" || true
    wait "$mirror" || true
  fi
  cd / || return
  rm -rf "$work" || true
}
trap 'end_story $?' EXIT

on_server() { MESH_DATA_DIR=server "$mirror_launcher" "${@:2}"; }

# start_mirror LAUNCHER
start_mirror() {
  mirror_launcher=$1
  cd "$work" || return
  MESH_DATA_DIR=server "$1" up >server/node.log 2>&1 &
  mirror=$!
  local deadline=$((SECONDS + 1800))
  until grep -qs ^page server/node.log; do
    kill -0 "$mirror" && ((SECONDS < deadline)) || return
    sleep 1
  done
}

# share_through_mirror RUNNER, which is called with a user's name and the words of a line.
share_through_mirror() {
  TICKET=$(story_run 1 on_server | tr -d '\r')
  story_run 2 "$1" alice
  LINK=$(story_run 3 "$1" alice | tr -d '\r')
  # Status 69: her node has ended with her command.
  local status=0
  "$1" alice mesh status >/dev/null 2>&1 || status=$?
  [ $status = 69 ]
  story_run 4 "$1" bob
  diff -r photos mesh-*
  echo "Bob has all $(find photos -type f | wc -l) files, byte for byte"
}
