{{/*
Publishes one Service under a host name. It writes an HTTPRoute if the values name parentRefs, and otherwise an Ingress.
It takes root, name, service, portName, port, paths, values, annotations, and optionally component and tls.
*/}}
{{- define "mesh.route" -}}
{{- $route := . -}}
{{- if and .values.parentRefs (or .values.className .values.tlsSecret) -}}
{{- fail (printf "the host %s has parentRefs, so its Gateway holds the class and the certificate; remove className and tlsSecret" .values.host) -}}
{{- end -}}
{{- $defaults := deepCopy .annotations -}}
{{- /* Without this annotation, Traefik ignores the section "tls" on a plain entry point, and serves the host unencrypted. */ -}}
{{- if .values.tlsSecret -}}
{{- $_ := set $defaults "traefik.ingress.kubernetes.io/router.tls" "true" -}}
{{- end -}}
{{- if .values.parentRefs -}}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
{{- else -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
{{- end }}
metadata:
  name: {{ .name | quote }}
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "mesh.labels" .root | nindent 4 }}
    {{- with .component }}
    app.kubernetes.io/component: {{ . }}
    {{- end }}
  {{- with mergeOverwrite (empty .values.parentRefs | ternary $defaults dict) (.values.annotations | default dict) }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
{{- if .values.parentRefs }}
  parentRefs:
    {{- range .values.parentRefs }}
    - {{ merge (deepCopy .) (dict "group" "gateway.networking.k8s.io" "kind" "Gateway") | toJson }}
    {{- end }}
  hostnames: [{{ .values.host | quote }}]
  rules:
    {{- /* The first versions of the Gateway API allow eight matches in a rule. */}}
    {{- range chunk 8 .paths }}
    - matches:
        {{- range . }}
        - path: {type: {{ eq .type "Prefix" | ternary "PathPrefix" "Exact" }}, value: {{ .path | quote }}}
        {{- end }}
      backendRefs:
        - {group: "", kind: Service, name: {{ $route.service | quote }}, port: {{ $route.port }}, weight: 1}
      {{- /* Some gateways would end an upload or a download after 15 seconds, and others refuse the field. */}}
      {{- if dig "httpRoutes" "timeouts" true $route.root.Values.AsMap }}
      timeouts: {request: 0s}
      {{- end }}
    {{- end }}
{{- else }}
  {{- with .values.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- if or .tls .values.tlsSecret }}
  tls:
    - hosts: [{{ .values.host | quote }}]
      {{- with .values.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  {{- end }}
  rules:
    - host: {{ .values.host | quote }}
      http:
        paths:
          {{- range .paths }}
          - path: {{ .path | quote }}
            pathType: {{ .type }}
            backend:
              service:
                name: {{ $route.service | quote }}
                port: {name: {{ $route.portName }}}
          {{- end }}
{{- end }}
{{- end -}}

{{/* These annotations switch the access log off. An HTTPRoute has no such option. */}}
{{- define "mesh.noAccessLog" -}}
nginx.ingress.kubernetes.io/enable-access-log: "false"
traefik.ingress.kubernetes.io/router.observability.accesslogs: "false"
{{- end -}}

{{/*
Lists what the admin host publishes. The node gives its metrics to anybody, so no entry may cover /actuator.
The files have the type ImplementationSpecific, because ingress-nginx can refuse a dot in a path of another type.
*/}}
{{- define "mesh.adminPaths" -}}
{{- range list "" "login" "livez" "readyz" "healthz" }}
- {path: "/{{ . }}", type: Exact}
{{- end }}
{{- range list "api" "v3" "webjars" "_static" "files" "friends" "get" "mirrors" "names" "operator" "releases" "share" "ui" }}
- {path: "/{{ . }}", type: Prefix}
{{- end }}
{{- range list "index.html" "icon.svg" "api.js" "app.js" "format.js" "health.js" "libraries.js" "login.js" "polling.js" "readers.js" }}
- {path: "/{{ . }}", type: ImplementationSpecific}
{{- end }}
{{- end -}}
