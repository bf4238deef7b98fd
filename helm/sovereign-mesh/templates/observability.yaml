{{- if .Values.serviceMonitor.rules }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "mesh.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- $manual := .Values.serviceMonitor.manualUrl | default "docs" | trimSuffix "/" }}
  {{- .Files.Get "files/alerts.yml" | replace "`docs`" (printf "`%s`" $manual) | nindent 2 }}
{{- end }}
{{- if .Values.serviceMonitor.dashboards }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "mesh.fullname" . }}-dashboards
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
    grafana_dashboard: "1"
data:
  {{- /* Grafana's sidecar writes all charts' dashboards into one folder, and kubectl apply takes at most 262 kB. */}}
  {{- range $path, $_ := .Files.Glob "files/dashboards/*.json" }}
  sovereign-mesh-{{ base $path }}: {{ $.Files.Get $path | mustFromJson | toRawJson | quote }}
  {{- end }}
{{- end }}
