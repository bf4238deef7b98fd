{{/* Writes one entry as mesh.gateway.follows expects it. The link stays in the mounted Secret. */}}
{{- define "mesh.follow" -}}
{{ .action }} {{ .name }} link-file=/run/secrets/follows/{{ splitList "." .name | last }}
{{- range $flag := list "public" "listed" "direct" "live" "report" }}{{ if get $ $flag }} {{ $flag }}{{ end }}{{ end }}
{{- if .report }} replica{{ end }}
{{- with .allow }} allow={{ join "+" . }}{{ end }}
{{- range .require }} require={{ . }}{{ end }}
{{- with .delay }} delay={{ . }}{{ end }}
{{- with .probe }} probe={{ . }}{{ end }}
{{- with .listen }} listen=0.0.0.0:{{ . }}{{ end }}
{{- with .folder }} folder={{ . }}{{ end }}
{{- end -}}

{{- define "mesh.isBadDelay" -}}
{{- $bounds := splitList ".." . -}}
{{- $shortest := include "mesh.seconds" (first $bounds) | float64 -}}
{{- $longest := include "mesh.seconds" (last $bounds) | float64 -}}
{{- if or (gt $shortest $longest) (gt $longest 2592000.0) }}true{{ end -}}
{{- end -}}

{{/* The node would refuse these mistakes too, but only after an upgrade has stopped a working pod. */}}
{{- define "mesh.follows" -}}
{{- $names := dict -}}
{{- $public := "" -}}
{{- $folders := list -}}
{{- $entries := list -}}
{{- range $index, $entry := . -}}
{{- $where := printf "follows.entries[%d] (%s)" $index .name -}}
{{- if hasKey $names .name -}}
{{- fail (printf "%s repeats an earlier name; a node follows each label once" $where) -}}
{{- else if and (eq .action "seed") (or .public (without (.allow | default list) "outside-links") .probe .listen) -}}
{{- fail (printf "%s only seeds; public, probe, listen and any allow but outside-links need the action start" $where) -}}
{{- else if and .sidecarPort (or .listen (not .folder)) -}}
{{- fail (printf "%s has a sidecarPort, so a sidecar serves its files; give it a folder, and leave listen out" $where) -}}
{{- else if and (or .service .ingress .from) (not (or .listen .sidecarPort)) -}}
{{- fail (printf "%s has no port for visitors; service, ingress and from need listen or sidecarPort" $where) -}}
{{- else if and .folder (has .folder $folders) -}}
{{- fail (printf "%s repeats an earlier folder; give each entry its own" $where) -}}
{{- else if and .report (eq .action "start") (not (or .public .listed)) -}}
{{- fail (printf "%s is a hidden site, and a report would name its node; leave report out, or add listed or public" $where) -}}
{{- else if and .direct (eq .action "start") (not (or .public .listed)) -}}
{{- fail (printf "%s is a hidden site, and a direct fetch would show its node; leave direct out, or add listed or public" $where) -}}
{{- else if and .delay (include "mesh.isBadDelay" .delay) -}}
{{- fail (printf "%s has the delay %s; a range must have the shorter time first, and the limit is 30d" $where .delay) -}}
{{- else if and (gt (len (.require | default list)) 1) (contains "approved:" (join " " .require)) -}}
{{- fail (printf "%s requires approvals, which must be its only requirement" $where) -}}
{{- else if and .public $public -}}
{{- fail (printf "%s cannot be public, because %s already has the node's own address" $where $public) -}}
{{- else if .public -}}
{{- $public = .name -}}
{{- end -}}
{{- $_ := set $names .name true -}}
{{- $folders = append $folders .folder -}}
{{- $entries = append $entries (include "mesh.follow" $entry) -}}
{{- end -}}
{{- join "; " $entries -}}
{{- end -}}

{{/* Lists the entries that have visitors, as JSON. The gateway serves a site's port, unless a sidecar does. */}}
{{- define "mesh.sites" -}}
{{- $sites := list -}}
{{- $owners := include "mesh.reserved" . | fromJson -}}
{{- range $index, $entry := (.Values.follows).entries -}}
{{- if or .listen .sidecarPort -}}
{{- $where := printf "follows.entries[%d] (%s)" $index .name -}}
{{- $service := mergeOverwrite (dict "type" "ClusterIP" "port" 80) (.service | default dict) -}}
{{- $name := $service.name | default (printf "%s-%s" (include "mesh.fullname" $) (replace "." "-" .name)) -}}
{{- $port := .listen | default (include "mesh.sidecarPort" (list $ .sidecarPort)) | int -}}
{{- if not $port -}}
{{- fail (printf "%s has the sidecarPort %s, but no container in extraContainers has a port of that name" $where .sidecarPort) -}}
{{- else if not (regexMatch "^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$" $name) -}}
{{- fail (printf "%s cannot have a Service named %s; set service.name to a DNS label of at most 63 characters" $where $name) -}}
{{- else if and $service.nodePort (eq $service.type "ClusterIP") -}}
{{- fail (printf "%s has a nodePort, which needs service.type NodePort or LoadBalancer" $where) -}}
{{- end -}}
{{- $claims := list (printf "port %d" $port) (printf "service.name %s" $name) -}}
{{- with .ingress }}{{ $claims = append $claims (printf "host %s" .host) }}{{ end -}}
{{- range $claims -}}
{{- if hasKey $owners . -}}
{{- fail (printf "%s cannot have the %s, because %s uses it; choose another one" $where . (get $owners .)) -}}
{{- end -}}
{{- $_ := set $owners . $entry.name -}}
{{- end -}}
{{- $portName := .sidecarPort | default (printf "site-%s" (sha256sum .name | trunc 10)) -}}
{{- $sites = append $sites (dict "follow" .name "name" $name "port" $port "portName" $portName "listens" (not .sidecarPort) "service" $service "ingress" .ingress "from" .from) -}}
{{- end -}}
{{- end -}}
{{- toJson $sites -}}
{{- end -}}

{{/* No site may take these ports, names and hosts. A site's scripts could use the admin API if they shared its origin. */}}
{{- define "mesh.reserved" -}}
{{- $name := include "mesh.fullname" . -}}
{{- $owners := dict (printf "host %s" .Values.ingress.host) "the admin API" (printf "host %s" (.Values.web).host) "the web mirror" -}}
{{- range concat (untilStep 8640 8646 1) (include "mesh.metricsPorts" . | fromYaml | values) (untilStep 9640 9646 1) (list 8650 40511 40513) -}}
{{- $_ := set $owners (printf "port %d" (int .)) "the node" -}}
{{- end -}}
{{- range list "" "-peers" "-metrics" "-page" "-web" -}}
{{- $_ := set $owners (printf "service.name %s%s" $name .) "the chart" -}}
{{- end -}}
{{- range until (include "mesh.externalLinks" . | int) -}}
{{- $_ := set $owners (printf "service.name %s-node-%d" $name .) "the chart" -}}
{{- end -}}
{{- toJson $owners -}}
{{- end -}}

{{/* Takes the root and the name of a sidecar's port, and writes the port's number. */}}
{{- define "mesh.sidecarPort" -}}
{{- range (first .).Values.extraContainers -}}
{{- range .ports -}}
{{- if eq (toString .name) (toString (last $)) }}{{ .containerPort }}{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* A pod is ready once these ports accept connections and these links exist. Each is followed by a space. */}}
{{- define "mesh.awaited" -}}
{{- range (.Values.follows).entries -}}
{{- with .listen }}{{ . }} {{ end -}}
{{- with .folder }}{{ . }}/current {{ end -}}
{{- end -}}
{{- end -}}

{{/* A pod that waits for its first version still serves its web links. */}}
{{- define "mesh.reachableWhileWaiting" -}}
{{- if include "mesh.awaited" . }}
  publishNotReadyAddresses: true
{{- end -}}
{{- end -}}

{{/*
Kubernetes stops a deleted pod's containers at once, while proxies still send it visitors. So the gateway goes on for a while,
and the containers that it needs for its answers go on until it has closed the last connection.
*/}}
{{- define "mesh.drain" -}}
{{- $ports := list -}}
{{- range (.root.Values.follows).entries }}{{ with .listen }}{{ $ports = append $ports (toString .) }}{{ end }}{{ end -}}
{{- if and $ports (has .container (list "gateway" "state" "runtime")) -}}
{{- $seconds := dig "drainSeconds" 10 .root.Values.follows | int -}}
{{- if ge $seconds (int .root.Values.terminationGracePeriodSeconds) -}}
{{- fail "terminationGracePeriodSeconds must be more than follows.drainSeconds, or open requests have no time to finish" -}}
{{- end -}}
lifecycle:
  preStop:
    exec:
      command: {{ eq .container "gateway" | ternary (list "sleep" (toString $seconds)) (prepend $ports "/opt/mesh/await-closed") | toJson }}
{{- end -}}
{{- end -}}
