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
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "mesh.fullname" . }}-web
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
  annotations:
    {{- /* An access log would record which visitor read which zone. */}}
    {{- mergeOverwrite (dict "nginx.ingress.kubernetes.io/enable-access-log" "false") (.Values.web.annotations | default dict) | toYaml | nindent 4 }}
spec:
  {{- with .Values.web.className }}
  ingressClassName: {{ . }}
  {{- end }}
  tls:
    - hosts: [{{ .Values.web.host }}]
      {{- with .Values.web.tlsSecret }}
      secretName: {{ . }}
      {{- end }}
  rules:
    - host: {{ .Values.web.host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "mesh.fullname" . }}-web
                port: {name: web}
{{- end }}
