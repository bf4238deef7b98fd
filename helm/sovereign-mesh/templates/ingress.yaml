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
  {{- include "mesh.reachableWhileWaiting" $ }}
  selector:
    {{- include "mesh.selectorLabels" . | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "mesh.fullname" . }}-0
  ports:
    - name: admin
      port: {{ .Values.service.port }}
      targetPort: http-gateway
---
# The node gives its metrics to anybody, so the Ingress sends requests for them to this Service, which has no pods.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mesh.fullname" . }}-none
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
spec:
  ports:
    - name: none
      port: 80
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "mesh.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
  annotations:
    {{- /* URLs can contain links, capsules are large, and a check may take minutes. */}}
    {{- $defaults := dict
      "nginx.ingress.kubernetes.io/enable-access-log" "false"
      "nginx.ingress.kubernetes.io/proxy-body-size" "0"
      "nginx.ingress.kubernetes.io/proxy-request-buffering" "off"
      "nginx.ingress.kubernetes.io/proxy-read-timeout" "600"
    }}
    {{- mergeOverwrite $defaults (.Values.ingress.annotations | default dict) | toYaml | nindent 4 }}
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
          - path: /actuator
            pathType: Prefix
            backend:
              service:
                name: {{ include "mesh.fullname" . }}-none
                port: {name: none}
{{- end }}
