{{- if .Values.ingress.host }}
# One node, since each has a token of its own.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mesh.fullname" . }}-page
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "mesh.selectorLabels" . | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "mesh.fullname" . }}-0
  ports:
    - name: admin
      port: {{ .Values.service.port }}
      targetPort: http-gateway
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "mesh.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
  annotations:
    {{- toYaml .Values.ingress.annotations | nindent 4 }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - hosts: [{{ $.Values.ingress.host }}]
      secretName: {{ . }}
  {{- end }}
  rules:
    - host: {{ .Values.ingress.host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "mesh.fullname" . }}-page
                port: {name: admin}
{{- end }}
