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
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $site.name | quote }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "mesh.labels" $ | nindent 4 }}
    app.kubernetes.io/component: site
  {{- with .annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .tlsSecret }}
  tls:
    - hosts: [{{ $site.ingress.host | quote }}]
      secretName: {{ quote . }}
  {{- end }}
  rules:
    - host: {{ .host | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ $site.name | quote }}
                port: {name: http}
{{- end }}
{{- end }}
