{{- range include "mesh.sites" . | fromJsonArray }}
{{- $site := . }}
---
# Visitors of {{ .follow }} reach every pod that has a version.
apiVersion: v1
kind: Service
metadata:
  name: {{ .name | quote }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "mesh.labels" $ | nindent 4 }}
    app.kubernetes.io/component: site
  {{- with .service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .service.type }}
  {{- with .service.sessionAffinity }}
  sessionAffinity: {{ . }}
  {{- end }}
  selector:
    {{- include "mesh.selectorLabels" $ | nindent 4 }}
  ports:
    - name: http
      port: {{ .service.port }}
      # During an upgrade, a pod that does not have the site yet lacks a port of this name, and so gets no visitors.
      targetPort: {{ .portName | quote }}
      {{- with .service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- with .ingress }}
---
{{ include "mesh.route" (dict
  "root" $ "name" $site.name "component" "site" "values" . "annotations" dict
  "service" $site.name "portName" "http" "port" $site.service.port "paths" (list (dict "path" "/" "type" "Prefix")))
}}
{{- end }}
{{- end }}
