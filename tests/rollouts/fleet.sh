# shellcheck shell=bash
# Provides a publisher, a relay and a follower on loopback, and the steps that the scripts in this folder use.
export nodes=3
MESH=${MESH:-$(realpath "$(dirname "$0")/../../mesh")}
# shellcheck source=tests/nodes.sh
source "$(dirname "$0")/../nodes.sh"
publisher=1 follower=3
export capsule=""

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

halt() {
  kill "${processes[$1 - 1]}"
  wait "${processes[$1 - 1]}" || true
}

# release NUMBER BYTES publishes a site with that many random bytes under the label stable.shop, and sets $capsule to its id.
release() {
  mkdir -p "$folder/shop"
  echo "version $1" >"$folder/shop/index.html"
  head -c "$2" /dev/urandom >"$folder/shop/data.bin"
  mesh_of $publisher capsule publish "$folder/shop" --as stable.shop --version-label "$1" --json >"$folder/published"
  capsule=$(jq -r '.capsuleId // .capsule.capsuleId' "$folder/published")
}

# runs FOLLOW CAPSULE succeeds if the follower's site or seed is current at this capsule.
runs() { api $follower "follows/$1" | jq -e --arg id "$2" '.state == "current" and .running.capsuleId == $id'; }

# site_shows TEXT asks the hidden site through the publisher's node.
site_shows() {
  local address url
  address=$(api $follower follows/stable.shop | jq -r .address)
  url=$(api $publisher sites -X POST -H 'Content-Type: application/json' -d "{\"target\": \"$address\"}" | jq -r .url)
  [ "$(curl -sf --noproxy '*' --max-time 60 "$url")" = "$1" ]
}

# publish_many COUNT publishes that many small capsules from the publisher's node.
publish_many() {
  many=$1
  api $publisher "capsules?name=many-[1-$many]&version=1" --no-progress-meter --parallel --parallel-max 4 --retry 5 \
    -H 'Content-Type: application/octet-stream' --data-binary "one of many" | jq -r .capsule.capsuleId | sort >"$folder/many"
  [ "$(uniq "$folder/many" | wc -l)" = "$many" ] || fail "the publisher has not accepted all $many capsules"
}

# knows_many NODE succeeds if that node lists every capsule of publish_many.
knows_many() {
  local cursor="" page
  while page=$(api "$1" capsules --get --data limit=200 --data-urlencode "cursor=$cursor"); do
    jq -r '.items[].capsuleId' <<<"$page"
    cursor=$(jq -r '.nextCursor // empty' <<<"$page")
    [ -n "$cursor" ] || break
  done | sort | comm -13 - "$folder/many" | cmp -s - /dev/null
}

# expect_many READER waits until all nodes list those capsules, and has the reader fetch one of them.
expect_many() {
  local node
  for node in $(seq ${#processes[@]}); do until_true 900 "node $node lists all $many capsules" knows_many "$node"; done
  [ "$(api "$1" "capsules/$(shuf -n 1 "$folder/many")/content?fetch=true" --retry 5)" = "one of many" ] || fail "a capsule has lost its content"
}

# save_fixture NODE ZIP INSTALLATION packs a stopped node's data folder, which must not name the folder in which that release is installed.
# Kept jobs, the start options and the record of a folder's disk are left out, because they contain paths of this machine.
save_fixture() (
  cp -a "$folder/$1" "$folder/fixture-$1"
  cd "$folder/fixture-$1" || exit
  rm -rf jobs followed-disks start-options
  [ ! -e gateway/closed ] || echo /realm-key >gateway/closed
  if grep -rlF -e "$folder" -e "$3" . || grep -rlIwF "$HOSTNAME" .; then fail "these files describe this machine"; fi
  shopt -s dotglob
  python3 -m zipfile -c "$2" ./*
)
