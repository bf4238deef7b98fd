{{- if .Values.ingress.host }}
{{- if not (or .Values.ingress.tlsSecret .Values.ingress.encryptedElsewhere) }}
{{- fail "ingress.host would send the admin token in clear. Give ingress.tlsSecret, or set ingress.encryptedElsewhere=true if the controller, the Gateway or a load balancer serves this host only over TLS." }}
{{- end }}
# One node, since each has a token of its own.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mesh.fullname" . }}-page
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
spec:
  publishNotReadyAddresses: true  # One failed layer makes the whole pod unready.
  selector:
    {{- include "mesh.selectorLabels" . | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "mesh.fullname" . }}-0
  ports:
    - name: admin
      port: {{ .Values.service.port }}
      targetPort: http-gateway
---
{{- /* URLs can contain links, capsules are large, and a check may take minutes. */}}
{{- $annotations := include "mesh.noAccessLog" . | fromYaml | merge (dict
  "nginx.ingress.kubernetes.io/proxy-body-size" "0"
  "nginx.ingress.kubernetes.io/proxy-request-buffering" "off"
  "nginx.ingress.kubernetes.io/proxy-read-timeout" "600")
}}
{{ include "mesh.route" (dict
  "root" . "name" (include "mesh.fullname" .) "values" .Values.ingress "annotations" $annotations
  "service" (printf "%s-page" (include "mesh.fullname" .)) "portName" "admin" "port" .Values.service.port
  "paths" (include "mesh.adminPaths" . | fromYamlArray))
}}
{{- end }}
