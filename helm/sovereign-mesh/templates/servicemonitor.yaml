{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "mesh.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "mesh.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: metrics
  endpoints:
    {{- range $service, $port := fromYaml (include "mesh.httpPorts" .) }}
    - port: http-{{ $service }}
      path: /actuator/prometheus
      interval: {{ $.Values.serviceMonitor.interval }}
      {{- /* Prometheus refuses a timeout that is longer than the interval. */}}
      {{- with $.Values.serviceMonitor }}
      scrapeTimeout: {{ gt (include "mesh.seconds" .scrapeTimeout | float64) (include "mesh.seconds" .interval | float64) | ternary .interval .scrapeTimeout }}
      {{- end }}
      relabelings:
        - targetLabel: service
          replacement: {{ $service }}
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: node
        - targetLabel: application
          replacement: sovereign-mesh
        {{- with $.Values.serviceMonitor.relabelings }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with $.Values.serviceMonitor.metricRelabelings }}
      metricRelabelings:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}
