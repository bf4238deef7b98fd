# shellcheck shell=bash
# Installs the chart, scrapes its pods and runs a list of checks. Source this with the archives of the images as arguments.
: "${CLUSTER_WORK:?this runs only in the cluster that tests/release-check starts}"
root=$PWD archives=("$@")
chart=$root/helm/sovereign-mesh
source tests/kubernetes/pods.sh

# deploy RELEASE [HELM-OPTION…]: installs or upgrades, and leaves the notes in a file.
deploy() {
  helm upgrade --install "$1" "$chart" --reset-then-reuse-values -f machine.yaml \
    --set "fullnameOverride=$1,image.tag=${IMAGE_TAG:-check}" "${@:2}" >notes
}

# With the targets and labels of the chart's ServiceMonitor. Debian's build has no service discovery for Kubernetes.
start_prometheus() {
  cp -r "$root"/observability/prometheus/{prometheus.yml,alerts} .
  mkdir -p targets
  kubectl get endpointslices -l app.kubernetes.io/component=metrics -o json |
    jq '[.items[] | .ports[] as $port | .endpoints[] | {targets: ["\(.addresses[0]):\($port.port)"],
      labels: {namespace: .targetRef.namespace, node: .targetRef.name, service: $port.name | ltrimstr("http-")}}]' >targets/pods.yml
  prometheus --config.file prometheus.yml --web.listen-address 127.0.0.1:9090 >"$CLUSTER_LOGS/prometheus.log" 2>&1 &
  prometheus_pid=$!
}

stop_prometheus() { kill "$prometheus_pid"; }

prometheus_api() { curl -sS --fail-with-body -G "http://127.0.0.1:9090/api/v1/$1" "${@:2}"; }

# Fails where the query has no data.
query() { prometheus_api query --data-urlencode "query=$1" | jq -er '.data.result[].value[1]'; }

# dashboards_have_data PATTERN: waits for data from every dashboard query that matches.
dashboards_have_data() {
  jq -r '.. | .expr? // empty | gsub("\\$(node|namespace)"; ".*") | gsub("\\$__rate_interval"; "2m") | gsub("\\$__range"; "1h")' "$chart"/files/dashboards/*.json |
    grep -E "$1" >queries
  while read -r expression; do eventually query "$expression"; done <queries
}

the_cluster_enforces_restricted() {
  for archive in "${archives[@]}"; do ctr -n k8s.io images import "$archive"; done
  kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
  says 'violates PodSecurity' kubectl run plain --image localhost/pause:1 --dry-run=server
  kubectl taint node machine mesh:NoSchedule
  cat >machine.yaml <<EOF
image: {pullPolicy: Never}
nodeSelector: {kubernetes.io/hostname: machine}
tolerations: [{key: mesh, operator: Exists}]
# Any restart fails a check, so a busy machine must not cause one.
probes: {startupSeconds: 900, timeoutSeconds: 30}
EOF
}

# run_checks FUNCTION…
run_checks() {
  cd "$HOME" || exit
  exec 4>&1 >>"$CLUSTER_LOGS/checks.log" 2>&1
  trap 'echo "status $? in line $LINENO of ${BASH_SOURCE[0]}" >&2' ERR
  trap '{ echo "FAILED  ${check//_/ }; logs are in $CLUSTER_LOGS" && tail "$CLUSTER_LOGS/checks.log"; } >&4; save_logs' EXIT
  for check; do
    started=$SECONDS
    echo "== $check"
    "$check"
    echo "passed  ${check//_/ } ($((SECONDS - started)) s)" >&4
  done
  trap - EXIT
}
