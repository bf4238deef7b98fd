# One pod is one node. Its six services are six containers that talk over the pod's loopback interface.

# How many nodes. They find each other by name through this release's own headless service, nothing outside it.
replicas: 3

image:
  # Image of a service: <registry>/<repository>/<service>:<tag>
  registry: ""
  repository: sovereign-mesh
  # Empty: the chart's appVersion.
  tag: ""
  # Digests by service, as in {gateway: "sha256:…"}. A digest overrides the tag.
  digests: {}
  pullPolicy: IfNotPresent
  pullSecrets: []

# Nodes of one realm find each other; those of another are ignored.
realm: nonos
# With this Secret the mesh is closed: only nodes that have one of its keys can connect (docs/kubernetes.md).
# Only the gateway's container sees it, and a change reaches running pods.
realmKey:
  existingSecret: ""
  key: realm-key
# Length of a proof cycle. All nodes of a realm must agree on it.
cycleSeconds: 60

proof:
  # Whether the nodes take part in ceremonies, and prove and verify receipts with the keys that they accept. Trees have
  # room for 2^depth members; the depth is part of the circuit, so all nodes of a realm must agree on it.
  groth16:
    enabled: false
    depth: 20

identity:
  # A Secret that holds the passphrase of the identity key. Only the gateway's container sees it.
  # It can be added later, but not changed or removed.
  passphrase:
    existingSecret: ""
    key: passphrase

# With this Secret, all nodes accept the same tokens. If a key is set to "", each node keeps its own token of that kind.
tokens:
  existingSecret: ""
  adminKey: admin-token
  readKey: read-token

discovery:
  # Nodes outside this release to send our beacon to, as host:port. None is needed.
  unicastTargets: []

mirror:
  # What each node stores of strangers' encrypted zones, such as 20Gi; 0: nothing. New volumes are larger by as much.
  quota: 0

# Every node follows these labels, and switches when their publisher points them at a new capsule (docs/rollouts.md).
follows:
  # This Secret holds each zone's link under the zone's name, such as "shop". Only the gateway's container sees it.
  existingSecret: ""
  # An entry needs a name and an action, as in {name: stable.shop, action: start}. Its options are require, delay, live, report and direct.
  # The action "start" also takes public, listed, allow and probe. With report, mesh rollout status lists each pod by its name while that pod runs; a hidden site cannot report.
  # With direct, fetches skip the relays, so each source sees the pod's node and address; a hidden site cannot use it.
  # For releases above 2 GB, give their size, as in {size: 20GB}. The volume grows by three times as much.
  #
  # These options hand a release to visitors and sidecars (docs/kubernetes.md#serve-releases):
  #   listen: 8080            The node serves the site on this port, and a Service leads to it in all pods.
  #   folder: /releases/app   The node keeps the files in /releases/app/current, on the volume "releases".
  #   sidecarPort: http       The Service leads to this named port of a container in extraContainers instead.
  #   service: {name: "", type: ClusterIP, port: 80, nodePort: 0, sessionAffinity: None, annotations: {}}
  #   ingress: {host: shop.example.org, className: "", tlsSecret: "", parentRefs: [], annotations: {}}
  #   from: []                These NetworkPolicyPeer objects may visit. By default, anybody may.
  entries: []
  # A deleted pod serves its sites for this long, while proxies and load balancers learn that it is leaving.
  drainSeconds: 10

# Further settings for all six services, as environment variables (docs/reference/node.md says how they are named). A service
# refuses a setting that it does not know, so what only one layer knows goes to services.<layer>.config.
config: {}

# Before each upgrade, a pod checks the new settings with the new images. If one is invalid, the upgrade fails and no node restarts.
checkSettings: false

# javaOptions: flags for the JVM in place of the image's own; empty keeps those.
# config: further settings of this service only.
# Each service also takes extraEnv, extraEnvFrom and extraVolumeMounts.
services:
  gateway:
    javaOptions: ""
    config: {}
    resources:
      requests: {cpu: 100m, memory: 240Mi}
      limits: {memory: 832Mi}
  discovery:
    javaOptions: ""
    config: {}
    resources:
      requests: {cpu: 25m, memory: 96Mi}
      limits: {memory: 384Mi}
  trust:
    javaOptions: ""
    config: {}
    resources:
      requests: {cpu: 25m, memory: 112Mi}
      limits: {memory: 384Mi}
  routing:
    javaOptions: ""
    config: {}
    resources:
      requests: {cpu: 50m, memory: 96Mi}
      limits: {memory: 384Mi}
  gossip:
    javaOptions: ""
    config: {}
    resources:
      requests: {cpu: 50m, memory: 112Mi}
      limits: {memory: 384Mi}
  state:
    javaOptions: ""
    config: {}
    resources:
      requests: {cpu: 100m, memory: 128Mi}
      limits: {memory: 640Mi}

# The container that runs capsules, from the gateway's image. It mounts neither the node's volume nor its token.
runtime:
  resources:
    requests: {cpu: 50m, memory: 32Mi}
    limits: {memory: 1Gi}

persistence:
  # Without it a node loses its identity and its capsules with its pod: for trials only. Quotas then keep it within the size.
  enabled: true
  # For records, capsules, own zones and the 2 GiB cache of zones that were read; mirror.quota and the follows' sizes are added.
  size: 10Gi
  # Empty: the cluster's default class.
  storageClass: ""
  # For a cluster without a class: an existing, empty folder for each pod, in their order, as {hostname: MACHINE, path: FOLDER}.
  local: []
  # This adds the idle container "backup", which sees the whole volume and backs it up while the node runs.
  liveBackup: false
  accessModes: [ReadWriteOnce]
  annotations: {}

# All containers of a pod share this scratch space, and unpack native libraries there. The kubelet evicts a pod that exceeds it.
tmpSize: 128Mi

# The admin API and web page of the first node, for clients inside the cluster.
service:
  type: ClusterIP
  port: 8640
  # With the type NodePort or LoadBalancer, this fixes the port on the machines. With 0, Kubernetes chooses it.
  nodePort: 0
  # The admin API has no TLS, so NodePort and LoadBalancer need this statement that only a VPN or a load balancer with TLS reaches the port.
  encryptedElsewhere: false
  annotations: {}

clusterDomain: cluster.local

# These values apply to every host with parentRefs.
httpRoutes:
  # Whether each rule switches the gateway's request timeout off. Set false for GKE and for Gateway API 1.0 and 1.1, which refuse the field.
  timeouts: true

# The web page of the first node. networkPolicy.adminFrom must name the ingress controller.
ingress:
  host: ""
  className: ""
  # A Secret with the certificate. The chart needs either this or encryptedElsewhere, because the admin token must not travel in clear.
  tlsSecret: ""
  # Whether the controller, the Gateway or a load balancer serves the host only over TLS, with a certificate of its own.
  encryptedElsewhere: false
  # With Gateways, such as [{name: public, namespace: edge, sectionName: https}], the chart makes an HTTPRoute instead of an Ingress.
  parentRefs: []
  annotations: {}

# The first node as a web mirror, for links that open in browsers (docs/web.md). Empty host: off.
web:
  host: ""
  # Where visitors report abuse.
  contact: ""
  className: ""
  # A Secret with the certificate. Empty: the ingress controller's default.
  tlsSecret: ""
  # With Gateways, the chart makes an HTTPRoute instead of an Ingress. Name only listeners for HTTPS.
  parentRefs: []
  annotations: {}
  # Who may reach the listener: NetworkPolicyPeer objects, such as the ingress controller. Empty: anybody.
  from: []
  # How many addresses the proxies append to X-Forwarded-For. Google's load balancer appends 2.
  proxies: 1

# One service per node for links from outside the cluster.
externalLinks:
  enabled: false
  type: LoadBalancer
  # At least this many pods have a Service, even before they exist. Set it to the largest number that you will give to kubectl scale.
  count: 0
  # The public address of each node's service, in the order of the pods: 203.0.113.7, "[2001:db8::7]" or a host name,
  # with :PORT unless that is 40511. The node advertises it, and writes it into its tickets.
  # The first entry restarts the pods. Later changes reach the running pods within about two minutes.
  endpoints: []
  # Fixed node ports, in the order of the pods. Kubernetes chooses the ports of any further pods.
  nodePorts: []
  annotations: {}

probes:
  # How long a container may take to start.
  startupSeconds: 180
  periodSeconds: 10
  timeoutSeconds: 3

monitoring:
  # The gateway then also serves its metrics and health on port 8646, and networkPolicy.metricsFrom no longer reaches the admin API.
  separatePort: false
  # A node with fewer peers fails /healthz and helm test. Its pod stays ready, so that it keeps its visitors.
  minPeers: 0

podDisruptionBudget:
  enabled: true
  maxUnavailable: 1

networkPolicy:
  enabled: true
  # Who may reach the admin API and the metrics: NetworkPolicyPeer objects. Empty: pods of this release only, and
  # with serviceMonitor.enabled those that the Prometheus operator labels as Prometheus.
  adminFrom: []
  metricsFrom: []
  # These NetworkPolicyIngressRule objects are added, for example for the ports of extraContainers.
  extraIngress: []
  # The pods may connect to these ipBlock or NetworkPolicyPeer objects. By default, only a cloud's metadata address is blocked.
  # Cilium matches no pod by its address, so add a podSelector there for a trace collector or another release.
  egressTo:
    - {cidr: 0.0.0.0/0, except: [169.254.169.254/32]}
    - {cidr: "::/0", except: ["fd00:ec2::254/128"]}

serviceMonitor:
  # Needs the Prometheus operator's CRDs.
  enabled: false
  interval: 15s
  scrapeTimeout: 10s
  labels: {}
  # The alerts, as a PrometheusRule with the same labels.
  rules: false
  # The web address of your copy of the folder docs. Each alert links to its remedy there.
  manualUrl: ""
  # The dashboards, as a ConfigMap for Grafana's sidecar.
  dashboards: false
  # These follow the chart's own relabelings, which set the labels application, node and service.
  relabelings: []
  metricRelabelings: []

serviceAccount:
  create: true
  # The account that the chart creates may read this StatefulSet's number of replicas, and only the gateway's container has its token.
  # A pod that is scaled away then retires itself. Set false if you may not create a Role.
  readScale: true
  # Empty: the release's full name.
  name: ""
  annotations: {}

# These are added to every pod, and are written as in a pod's specification. The variables go to all six services.
extraContainers: []
extraInitContainers: []
extraVolumes: []
extraEnv: []
extraEnvFrom: []

# Both are merged over defaults that meet the Pod Security level "restricted". Where the cluster assigns ids, set the three ids to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
securityContext: {}

# The StatefulSet's strategy. By default, Kubernetes replaces one pod at a time.
updateStrategy: {}

podAnnotations: {}
podLabels: {}
priorityClassName: ""
# This covers follows.drainSeconds, six seconds in which the relay drains, 45 seconds for open requests, and five for reading the scale.
terminationGracePeriodSeconds: 70
nodeSelector: {}
tolerations: []
affinity: {}
# Empty: spread over hosts where that is possible.
topologySpreadConstraints: []

nameOverride: ""
fullnameOverride: ""
