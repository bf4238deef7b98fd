{{- if (.Values.web).host }}
{{- if eq .Values.web.host .Values.ingress.host }}
{{- fail "web.host must differ from ingress.host: the public page must not share an origin with the admin API" }}
{{- end }}
# One node, since each has tickets and zones of its own.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mesh.fullname" . }}-web
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
spec:
  {{- include "mesh.reachableWhileWaiting" $ }}
  selector:
    {{- include "mesh.selectorLabels" . | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "mesh.fullname" . }}-0
  ports:
    - name: web
      port: 8650
      targetPort: web
---
{{- /* An access log would record which visitor read which zone. */}}
{{- $name := printf "%s-web" (include "mesh.fullname" .) }}
{{ include "mesh.route" (dict
  "root" . "name" $name "values" .Values.web "annotations" (include "mesh.noAccessLog" . | fromYaml) "tls" true
  "service" $name "portName" "web" "port" 8650 "paths" (list (dict "path" "/" "type" "Prefix")))
}}
{{- end }}
