# shellcheck shell=bash
# These clients and sidecars watch a site while tests/kubernetes/rollout changes it. Each writes what it sees into the cluster's logs.
declare -A addresses
clients=()

# network_of POD: prints the file of its network namespace.
network_of() {
  local namespace
  for namespace in /run/netns/*; do
    [[ $(nsenter "--net=$namespace" ip -brief address) != *" $(<"$1.address")/"* ]] || echo "$namespace"
  done
}

# visit POD: requests its hidden site once, through the mesh. The publisher's SOCKS port is open only on that pod's loopback address.
visit() { nsenter "--net=${client_network:?}" curl -fsS --max-time 60 --proxy socks5h://127.0.0.1:40513 "http://${addresses[$1]}/"; }

# visit_service [COUNT]: sends that many requests over one connection.
visit_service() { curl -fsS --fail-early --max-time 60 --rate 10/s "http://shop-stable-shop.default.svc.cluster.local/?[1-${1:-1}]"; }

serving_pods() {
  kubectl get endpointslices -l kubernetes.io/service-name=shop-stable-shop -o json |
    jq '[.items[].endpoints[]? | select(.conditions.ready)] | length'
}

# start_client NAME COMMAND…: repeats the command, and writes a line with the page or the error of each request.
start_client() {
  local page
  until [ -e stop-visiting ]; do
    page=$("${@:2}" 2>&1) || page="failed at $(date +%T): $page"
    echo "$page"
    sleep 0.1
  done >"$CLUSTER_LOGS/$1.visits" &
  clients+=($!)
}

stop_clients() {
  touch stop-visiting
  wait "${clients[@]}"
}

last_visit() { tail -n 1 "$CLUSTER_LOGS/$1.visits"; }

# Prints the values for a sidecar that reads the site's 50 small files again and again, and logs their contents when those change.
sidecar_values() {
  cat <<END
extraContainers:
  - name: reader
    image: sovereign-mesh/gateway:${IMAGE_TAG:-check}
    imagePullPolicy: Never
    securityContext: {runAsUser: 4321, runAsGroup: 4321, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    volumeMounts: [{name: releases, mountPath: /releases, readOnly: true}]
END
  cat <<'END'
    command:
      - bash
      - -c
      - |
        trap exit TERM
        until [ -e /releases/shop/current ]; do sleep 0.05; done
        while sleep 0.05; do
          cd -P /releases/shop/current
          declare -A seen=()
          for file in index.html part-{1..49}; do read -r text <$file; seen[${text:-empty}]=1; done
          [ "${!seen[*]}" = "$last" ] || echo "${!seen[*]}"
          last=${!seen[*]}
        done
END
}

# sidecar_saw POD [OPTION]: a mixture appears as a line with two versions, and a missing file as an error.
sidecar_saw() { kubectl logs -c reader "$@"; }
