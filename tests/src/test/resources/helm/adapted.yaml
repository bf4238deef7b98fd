# What an operator adds to fit the chart into her own cluster. tests/kubernetes/checks also runs these values.
replicas: 2
tokens: {existingSecret: mesh-tokens}
podSecurityContext: {runAsUser: 1000680000, runAsGroup: 2000, fsGroup: 2000}
updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
service: {type: NodePort, nodePort: 30640, encryptedElsewhere: true}
externalLinks: {enabled: true, type: NodePort, nodePorts: [30511]}
extraEnv:
  - {name: TZ, value: UTC}
  - {name: MESH_REALM, valueFrom: {secretKeyRef: {name: settings, key: REALM}}}
extraVolumes: [{name: site, emptyDir: {}}]
services:
  gateway:
    extraEnv: [{name: TZ, value: Europe/Vienna}]
    extraVolumeMounts: [{name: site, mountPath: /srv}]
  state:
    extraEnvFrom: [secretRef: {name: settings}]
extraInitContainers:
  - name: page
    image: sovereign-mesh/gateway:check
    command: [sh, -c, echo hello >/srv/index.html]
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    volumeMounts: [{name: site, mountPath: /srv}]
extraContainers:
  - name: site
    image: sovereign-mesh/gateway:check
    command: [java, -Xmx16m, -m, jdk.httpserver, -b, 0.0.0.0, -p, "8080", -d, /srv]
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    volumeMounts: [{name: site, mountPath: /srv}]
