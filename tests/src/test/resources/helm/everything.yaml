# Every optional part switched on.
replicas: 2
image:
  registry: registry.example.org:5000
  tag: "0.1.0-rc1"
  pullPolicy: Always
  pullSecrets: [{name: registry-login}]
realm: garden
proof:
  groth16:
    enabled: true
    depth: 4
identity:
  passphrase:
    existingSecret: mesh-passphrase
    key: phrase
discovery:
  unicastTargets: ["mesh.example.org:40512", "[2001:db8::7]:40512"]
follows:
  existingSecret: links
  entries: [{name: stable.shop, action: start}]
config:
  MESH_REALM: loud
services:
  state:
    javaOptions: -XX:+UseG1GC
    config: {MESH_REALM: quiet, MESH_STATE_STORAGE_QUOTABYTES: 20000000000, MANAGEMENT_METRICS_ENABLE_JVM: false}
persistence:
  enabled: true
  size: 50Gi
  storageClass: fast
  local: [{hostname: left, path: /srv/mesh}]
  annotations: {backup: nightly}
service:
  type: NodePort
  encryptedElsewhere: true
  annotations: {team: mesh}
externalLinks:
  enabled: true
  type: NodePort
networkPolicy:
  adminFrom:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: operators}}
  metricsFrom:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
serviceMonitor:
  enabled: true
  labels: {release: prometheus}
podDisruptionBudget:
  maxUnavailable: 50%
podAnnotations: {example.org/note: hello}
podLabels: {team: mesh}
priorityClassName: high
nodeSelector: {disk: ssd}
tolerations: [{key: mesh, operator: Exists, effect: NoSchedule}]
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: DoNotSchedule
    labelSelector: {matchLabels: {app.kubernetes.io/name: sovereign-mesh}}
