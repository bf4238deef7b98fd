{{- if .Values.externalLinks.endpoints }}
# Each node advertises the entry of its pod, and notices a change while it runs.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "mesh.fullname" . }}-endpoints
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
data:
  {{- range $ordinal, $endpoint := .Values.externalLinks.endpoints }}
  {{ include "mesh.fullname" $ }}-{{ $ordinal }}: {{ $endpoint | quote }}
  {{- end }}
{{- end }}
