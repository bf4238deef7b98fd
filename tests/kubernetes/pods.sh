# shellcheck shell=bash
# Assertions, and calls to the nodes in pods.

fail() { echo "FAILED: $*" >&2 && exit 1; }

# is EXPECTED COMMAND…
is() {
  local output
  output=$("${@:2}") && [ "$output" = "$1" ] && return
  echo "${*:2}: expected \"$1\", got \"$output\"" >&2
  return 1
}

# says PATTERN COMMAND…, whatever its exit status
says() {
  local output
  output=$("${@:2}" 2>&1) || true
  grep -qE -- "$1" <<<"$output" && return
  echo "${*:2}: expected /$1/ in: $output" >&2
  return 1
}

eventually() {
  local output deadline=$((SECONDS + ${eventually_seconds:-600}))
  until output=$("$@" 2>&1); do
    ((SECONDS < deadline)) || fail "$*: $output"
    sleep 2
  done
}

# field OBJECT JSONPATH
field() { kubectl get "$1" -o "jsonpath={$2}"; }

note_address_and_token() {
  field "pod/$1" .status.podIP >"$1.address"
  echo "Authorization: Bearer $(kubectl exec "$1" -- cat /var/lib/nonos-mesh/gateway/admin-token)" >"$1.token"
}

# ready RELEASE: waits for its pods, and notes their addresses and tokens.
ready() {
  local pod
  kubectl rollout status "statefulset/$1" --timeout 15m >/dev/null
  for pod in $(kubectl get pods -l "app.kubernetes.io/instance=$1" -o 'jsonpath={.items[*].metadata.name}'); do
    kubectl wait --for condition=Ready "pod/$pod" --timeout 10m >/dev/null
    says '^0( 0){6,}$' field "pod/$pod" '.status.containerStatuses[*].restartCount'
    note_address_and_token "$pod"
    # Each container is ready by itself, before the gateway has reconnected to it.
    eventually is true ask "$pod" status 'all(.layers[]; .state == "up")'
  done
}

# api POD PATH [CURL-OPTION…]; with $via set, that host is asked with the pod's token.
api() { curl -sS --fail-with-body --max-time 300 -H "@$1.token" "http://${via:-$(<"$1.address")}:8640/api/v1/$2" "${@:3}"; }

# ask POD PATH JQ-FILTER
ask() { api "$1" "$2" | jq -r "$3"; }

identity() { api "$1" status | jq -er .nodeId; }

# has_finding POD CODE: prints true or false.
has_finding() { ask "$1" status "any(.layers[].findings[]; .code == \"$2\")"; }

# upload POD PATH FILE
upload() { api "$1" "$2" -X POST -T "$3" -H 'Content-Type: application/octet-stream'; }

# publish POD FILE MEGABYTES: of a new random file.
publish() {
  head -c "$3MB" /dev/urandom >"$2"
  upload "$1" "capsules?name=$2&version=1" "$2"
}

# share POD FILE MEGABYTES [QUERY]: likewise.
share() {
  head -c "$3MB" /dev/urandom >"$2"
  tar -cf "$2.tar" "$2"
  upload "$1" "zones?single=true&${4:-}" "$2.tar"
}

# volume POD FOLDER SOURCE: a PersistentVolume as an administrator would make it; SOURCE is local or hostPath.
volume() {
  install -d -m 755 "$2"
  kubectl create -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: $1}
spec:
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  claimRef: {namespace: default, name: data-$1}
  $3: {path: $2}
  nodeAffinity: {required: {nodeSelectorTerms: [matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]]}}
EOF
}

save_logs() {
  local pod
  kubectl describe pods >"$CLUSTER_LOGS/pods.log"
  kubectl get events >"$CLUSTER_LOGS/events.log"
  for pod in $(kubectl get pods -o name); do
    kubectl logs "$pod" --all-containers --prefix --ignore-errors >"$CLUSTER_LOGS/${pod#*/}.log" 2>&1 || true
    for path in status follows circuits gossip; do
      api "${pod#*/}" $path --max-time 10 >"$CLUSTER_LOGS/${pod#*/}.$path.json" 2>&1 || true
    done
  done
}
