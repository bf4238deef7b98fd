{{- define "mesh.name" -}}
{{- default .Chart.Name .Values.nameOverride | lower | trunc 40 | trimSuffix "-" -}}
{{- end -}}

{{/* At most 40 characters, so that "-peers", "-node-123" and a pod's ordinal still fit in a DNS label. */}}
{{- define "mesh.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 40 | trimSuffix "-" -}}
{{- else if contains (include "mesh.name" .) .Release.Name -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name (include "mesh.name" .) | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "mesh.selectorLabels" -}}
app.kubernetes.io/name: {{ include "mesh.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{/* Not the selector's labels: the pod of helm test is no node. */}}
{{- define "mesh.testLabels" -}}
app.kubernetes.io/name: {{ include "mesh.name" . }}-test
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "mesh.labels" -}}
{{ include "mesh.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version }}
{{- end -}}

{{- define "mesh.serviceAccountName" -}}
{{- if .Values.serviceAccount.create -}}
{{- default (include "mesh.fullname" .) .Values.serviceAccount.name -}}
{{- else -}}
{{- default "default" .Values.serviceAccount.name -}}
{{- end -}}
{{- end -}}

{{/* An account that the chart has not made may have other rights, so its token is never mounted. */}}
{{- define "mesh.readsScale" -}}
{{- if and .Values.serviceAccount.create .Values.serviceAccount.readScale }}true{{ end -}}
{{- end -}}

{{/* Returns the number of pods that have a Service for outside peers. */}}
{{- define "mesh.externalLinks" -}}
{{- max (include "mesh.replicas" .) (.Values.externalLinks.count | default 0) -}}
{{- end -}}

{{- define "mesh.image" -}}
{{- $repository := printf "%s/%s" .root.Values.image.repository .service -}}
{{- if .root.Values.image.registry -}}
{{- $repository = printf "%s/%s" .root.Values.image.registry $repository -}}
{{- end -}}
{{- printf "%s:%s" $repository (default .root.Chart.AppVersion .root.Values.image.tag) -}}
{{- with get (.root.Values.image.digests | default dict) .service }}@{{ . }}{{ end -}}
{{- end -}}

{{/* HTTP port of each service; the local gRPC port is 1000 above it. */}}
{{- define "mesh.httpPorts" -}}
gateway: 8640
discovery: 8641
trust: 8642
routing: 8643
gossip: 8644
state: 8645
{{- end -}}

{{/* The port on which each service is scraped. They are adjacent, so that one rule of the network policy covers them. */}}
{{- define "mesh.metricsPorts" -}}
{{- $ports := fromYaml (include "mesh.httpPorts" .) -}}
{{- if (.Values.monitoring).separatePort }}{{ $_ := set $ports "gateway" 8646 }}{{ end -}}
{{- toYaml $ports -}}
{{- end -}}

{{/* Where a node sends its beacon beside multicast: the pods of this release, and what the operator named. */}}
{{- define "mesh.unicastTargets" -}}
{{- $own := printf "%s-peers.%s.svc:40512" (include "mesh.fullname" .) .Release.Namespace -}}
{{- join "," (prepend .Values.discovery.unicastTargets $own) -}}
{{- end -}}

{{/* Environment of one service, as a map: the operator's settings win over the chart's. */}}
{{- define "mesh.settings" -}}
{{- $settings := dict
  "MESH_LOCAL_MODE" "network"
  "SERVER_ADDRESS" "0.0.0.0"
  "MESH_LOCAL_HOST" "127.0.0.1"
  "MESH_LOCAL_TOKENFILE" "/run/nonos-mesh/local-token"
  "MESH_DATADIR" "/var/lib/nonos-mesh"
  "MESH_REALM" .root.Values.realm
  "MESH_CYCLESECONDS" (.root.Values.cycleSeconds | int | toString)
-}}
{{- range $name, $port := fromYaml (include "mesh.httpPorts" .root) -}}
{{- $_ := set $settings (printf "MESH_LOCAL_TARGETS_%s" (upper $name)) (printf "127.0.0.1:%d" (add 1000 (int $port))) -}}
{{- end -}}
{{- /* A scraper may name a pod or the Service NAME-metrics. Probes and the ServiceMonitor use addresses, which need no entry. */ -}}
{{- $scraped := list -}}
{{- range $form := list "%s-metrics" "*.%s-metrics" "*.%s-peers" -}}
{{- $host := printf $form (include "mesh.fullname" $.root) -}}
{{- $qualified := printf "%s.%s" $host $.root.Release.Namespace -}}
{{- $scraped = concat $scraped (list $host $qualified (printf "%s.svc" $qualified) (printf "%s.svc.%s" $qualified $.root.Values.clusterDomain)) -}}
{{- end -}}
{{- $_ := set $settings "MESH_HTTPHOSTS" (join "," $scraped) -}}
{{- if eq .service "discovery" -}}
{{- $_ := set $settings "MESH_DISCOVERY_UNICASTTARGETS" (include "mesh.unicastTargets" .root) -}}
{{- end -}}
{{- if has .service (list "gossip" "state" "trust") -}}
{{- $_ := set $settings "MESH_PROOF_GROTH16_ENABLED" (.root.Values.proof.groth16.enabled | toString) -}}
{{- $_ := set $settings "MESH_PROOF_GROTH16_DEPTH" (.root.Values.proof.groth16.depth | int | toString) -}}
{{- end -}}
{{- if eq .service "gateway" -}}
{{- $name := include "mesh.fullname" .root -}}
{{- $namespace := .root.Release.Namespace -}}
{{- $_ := set $settings "MESH_GATEWAY_ADMINADDRESS" "0.0.0.0" -}}
{{- if (.root.Values.monitoring).separatePort -}}
{{- $_ := set $settings "MESH_GATEWAY_METRICSADDRESS" "0.0.0.0" -}}
{{- $_ := set $settings "MESH_GATEWAY_METRICSPORT" (include "mesh.metricsPorts" .root | fromYaml).gateway -}}
{{- end -}}
{{- with (.root.Values.monitoring).minPeers -}}
{{- $_ := set $settings "MESH_GATEWAY_HEALTHMINPEERS" (int .) -}}
{{- end -}}
{{- if and .root.Values.networkPolicy.enabled (eq .root.Values.service.type "ClusterIP") (or (not .root.Values.ingress.host) .root.Values.ingress.tlsSecret .root.Values.ingress.encryptedElsewhere) -}}
{{- $_ := set $settings "MESH_GATEWAY_ADMINNETWORKTRUSTED" "true" -}}
{{- end -}}
{{- range $kind, $key := include "mesh.tokenKeys" .root | fromYaml -}}
{{- $_ := set $settings (printf "MESH_GATEWAY_%sTOKENFILE" (upper $kind)) (printf "/run/secrets/tokens/%s" $kind) -}}
{{- end -}}
{{- $hosts := list "$(POD_IP)" "ip:*" .root.Values.ingress.host -}}
{{- range $host := list $name (printf "$(POD_NAME).%s-peers" $name) -}}
{{- $qualified := printf "%s.%s" $host $namespace -}}
{{- $hosts = concat $hosts (list $host $qualified (printf "%s.svc" $qualified) (printf "%s.svc.%s" $qualified $.root.Values.clusterDomain)) -}}
{{- end -}}
{{- $_ := set $settings "MESH_GATEWAY_ADMINHOSTS" (join "," (compact $hosts)) -}}
{{- if include "mesh.readsScale" .root -}}
{{- $_ := set $settings "MESH_GATEWAY_REPLICA_SCALEURL" (printf "https://kubernetes.default.svc/apis/apps/v1/namespaces/%s/statefulsets/%s/scale" $namespace $name) -}}
{{- $_ := set $settings "MESH_GATEWAY_REPLICA_POD" "$(POD_NAME)" -}}
{{- end -}}
{{- $_ := set $settings "MESH_GATEWAY_RUNTIMESOCKET" "/run/nonos-mesh-runtime/socket" -}}
{{- with include "mesh.mirrorBytes" .root | int64 -}}
{{- $_ := set $settings "MESH_GATEWAY_ZONES_OPENQUOTABYTES" (toString .) -}}
{{- end -}}
{{- with (.root.Values.follows).entries -}}
{{- $_ := set $settings "MESH_GATEWAY_FOLLOWS" (include "mesh.follows" .) -}}
{{- end -}}
{{- if (.root.Values.realmKey).existingSecret -}}
{{- $_ := set $settings "MESH_REALM_KEY_FILE" "/run/secrets/realm/keys" -}}
{{- end -}}
{{- if (.root.Values.web).host -}}
{{- /* Only the first pod finds a URL under its name. */ -}}
{{- $_ := set $settings (printf "WEB_%s_0" $name | upper | replace "-" "_") (printf "https://%s" .root.Values.web.host) -}}
{{- $_ := set $settings "MESH_GATEWAY_WEB_URL" "${WEB_$(POD_NAME):}" -}}
{{- $_ := set $settings "MESH_GATEWAY_WEB_CONTACT" (required "web.contact must tell visitors where to report abuse" .root.Values.web.contact) -}}
{{- $_ := set $settings "MESH_GATEWAY_WEB_ADDRESS" "0.0.0.0" -}}
{{- $_ := set $settings "MESH_GATEWAY_WEB_PROXIES" (.root.Values.web.proxies | default 1) -}}
{{- end -}}
{{- /* The endpoints are in a ConfigMap, so that a change of the list restarts no pod. */ -}}
{{- if .root.Values.externalLinks.endpoints -}}
{{- $_ := set $settings "MESH_GATEWAY_PUBLICENDPOINTFILE" "/run/nonos-mesh-endpoints/$(POD_NAME)" -}}
{{- $_ := set $settings "MESH_GATEWAY_ADVERTISEDENDPOINTS" "$(POD_IP):40511" -}}
{{- end -}}
{{- end -}}
{{- if eq .service "gateway" -}}
{{- $_ := set $settings "MESH_GATEWAY_PASSPHRASEOPTIONAL" (toString (empty .root.Values.identity.passphrase.existingSecret)) -}}
{{- $_ := set $settings "MESH_GATEWAY_PASSPHRASEFILE" "/run/secrets/nonos-mesh/passphrase" -}}
{{- end -}}
{{- /* An emptyDir shows the free space of the machine's disk, and its pod is evicted beyond sizeLimit. A quarter is left for records. */ -}}
{{- if not .root.Values.persistence.enabled -}}
{{- $percent := div (include "mesh.bytes" .root.Values.persistence.size) 100 -}}
{{- if eq .service "state" -}}
{{- $_ := set $settings "MESH_STATE_STORAGE_QUOTABYTES" (mul 45 $percent | add (include "mesh.releaseBytes" .root)) -}}
{{- else if eq .service "gateway" -}}
{{- $_ := set $settings "MESH_GATEWAY_ZONES_QUOTABYTES" (mul 20 $percent | add (include "mesh.mirrorBytes" .root)) -}}
{{- $_ := set $settings "MESH_GATEWAY_ZONES_CACHEBYTES" (mul 10 $percent) -}}
{{- end -}}
{{- end -}}
{{- if .values.javaOptions -}}
{{- $_ := set $settings "JDK_JAVA_OPTIONS" .values.javaOptions -}}
{{- end -}}
{{- toYaml (mergeOverwrite $settings (deepCopy .root.Values.config) (deepCopy .values.config)) -}}
{{- end -}}

{{- define "mesh.probe" -}}
httpGet:
  path: {{ .path }}
  port: {{ .port }}
periodSeconds: {{ .root.Values.probes.periodSeconds }}
timeoutSeconds: {{ .root.Values.probes.timeoutSeconds }}
{{- end -}}

{{/* The keys of the Secret with the tokens, by the kind of token. */}}
{{- define "mesh.tokenKeys" -}}
{{- if (.Values.tokens).existingSecret -}}
{{- $keys := dict -}}
{{- range $kind := list "admin" "read" -}}
{{- with dig (printf "%sKey" $kind) (printf "%s-token" $kind) $.Values.tokens -}}
{{- $_ := set $keys $kind . -}}
{{- end -}}
{{- end -}}
{{- if not $keys -}}
{{- fail "tokens.adminKey and tokens.readKey are both empty. Set one of them, or remove tokens.existingSecret." -}}
{{- end -}}
{{- toYaml $keys -}}
{{- end -}}
{{- end -}}

{{/* The ids are repeated here because --reuse-values from an earlier chart leaves podSecurityContext unset. */}}
{{- define "mesh.podSecurity" -}}
{{- $own := .Values.podSecurityContext | default (dict "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001) -}}
{{- /* The policy "Always" would open the permissions of the identity key at every start, and the node refuses such a key. */ -}}
{{- $defaults := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- mergeOverwrite $defaults $own | toYaml -}}
{{- end -}}

{{- define "mesh.containerSecurity" -}}
{{- $defaults := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "runAsNonRoot" true "capabilities" (dict "drop" (list "ALL")) -}}
{{- mergeOverwrite $defaults (.Values.securityContext | default dict) | toYaml -}}
{{- end -}}

{{/* Bytes of a size such as 20GB, 20G or 1.5Ti. Units with an i are binary, as in Kubernetes and in the node's settings. */}}
{{- define "mesh.bytes" -}}
{{- $text := toString . | upper -}}
{{- $units := dict "" 1 "K" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "KI" 1024 "MI" 1048576 "GI" 1073741824 "TI" 1099511627776 -}}
{{- mulf (regexFind "^[0-9.E+]+" $text | float64) (get $units (regexFind "[KMGT]I?" $text)) | int64 -}}
{{- end -}}

{{/* After --reuse-values from an earlier chart there is no "mirror". */}}
{{- define "mesh.mirrorBytes" -}}
{{- include "mesh.bytes" ((.Values.mirror).quota | default 0) -}}
{{- end -}}

{{/* What a node's volume should hold. */}}
{{- define "mesh.volumeSize" -}}
{{- $added := add (include "mesh.mirrorBytes" .) (include "mesh.releaseBytes" .) -}}
{{- if $added -}}
{{- divf (add $added (include "mesh.bytes" .Values.persistence.size)) 1073741824 | ceil | int64 }}Gi
{{- else -}}
{{- .Values.persistence.size -}}
{{- end -}}
{{- end -}}

{{/* A follow keeps up to three versions: the previous one, the one that runs, and the next. */}}
{{- define "mesh.releaseBytes" -}}
{{- $bytes := 0 -}}
{{- range (.Values.follows | default dict).entries -}}
{{- with .size }}{{ $bytes = include "mesh.bytes" . | mul 3 | add $bytes }}{{ end -}}
{{- end -}}
{{- $bytes -}}
{{- end -}}

{{/* The StatefulSet that an upgrade finds, as JSON. */}}
{{- define "mesh.installed" -}}
{{- $installed := dict -}}
{{- if .Release.IsUpgrade -}}
{{- $installed = lookup "apps/v1" "StatefulSet" .Release.Namespace (include "mesh.fullname" .) -}}
{{- end -}}
{{- toJson $installed -}}
{{- end -}}

{{/* What kubectl scale has set stays until the value "replicas" changes: server-side apply refuses to overwrite it. */}}
{{- define "mesh.replicas" -}}
{{- $installed := include "mesh.installed" . | fromJson -}}
{{- $replicas := int .Values.replicas -}}
{{- if eq $replicas (dig "metadata" "annotations" "sovereign-mesh/replicas" $replicas $installed | int) -}}
{{- range ($installed.metadata).managedFields -}}
{{- if eq (get . "subresource") "scale" -}}
{{- $replicas = int $installed.spec.replicas -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $replicas -}}
{{- end -}}

{{/* Kubernetes refuses any change to the claim template of a StatefulSet, so one that exists keeps its size. */}}
{{- define "mesh.claimSize" -}}
{{- $installed := include "mesh.installed" . | fromJson -}}
{{- with ($installed.spec).volumeClaimTemplates -}}
{{- (first .).spec.resources.requests.storage -}}
{{- else -}}
{{- include "mesh.volumeSize" . -}}
{{- end -}}
{{- end -}}

{{/* On which machines the nodes and the pod of helm test may run. */}}
{{- define "mesh.machines" -}}
{{- range $field := list "nodeSelector" "tolerations" }}
{{- with get $.Values $field }}
{{ toYaml (dict $field .) }}
{{- end }}
{{- end }}
{{- end -}}

{{/* A container that runs a shell script from the gateway's image. */}}
{{- define "mesh.scriptContainer" -}}
image: {{ include "mesh.image" (dict "root" . "service" "gateway") }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  {{- include "mesh.containerSecurity" . | nindent 2 }}
{{- end -}}

{{/* Converts a time such as 500ms or 1.5h. */}}
{{- define "mesh.seconds" -}}
{{- mulf (regexFind "[0-9.]+" .) (get (dict "ms" 0.001 "s" 1 "m" 60 "h" 3600 "d" 86400) (regexFind "[a-z]+" .)) -}}
{{- end -}}
