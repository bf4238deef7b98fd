{{- $root := . -}}
{{- if not (or (eq .Values.service.type "ClusterIP") .Values.service.encryptedElsewhere) -}}
{{- fail (printf "service.type %s would send the admin token in clear. Use ingress.host with a certificate, or set service.encryptedElsewhere=true if only a VPN or a load balancer with TLS reaches that port." .Values.service.type) -}}
{{- end -}}
# Names of all nodes, ready or not: how the nodes of this release find each other.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mesh.fullname" . }}-peers
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "mesh.selectorLabels" . | nindent 4 }}
  ports:
    - name: link
      port: 40511
      targetPort: link
    - name: beacon
      port: 40512
      targetPort: beacon
      protocol: UDP
---
# The admin API and web page of the first node, since each has a token of its own. The others are at POD.NAME-peers.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mesh.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  publishNotReadyAddresses: true  # One failed layer makes the whole pod unready.
  selector:
    {{- include "mesh.selectorLabels" . | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "mesh.fullname" . }}-0
  ports:
    - name: admin
      port: {{ .Values.service.port }}
      targetPort: http-gateway
      {{- with .Values.service.nodePort }}
      {{- if eq $.Values.service.type "ClusterIP" }}
      {{- fail "service.nodePort needs service.type NodePort or LoadBalancer." }}
      {{- end }}
      nodePort: {{ . }}
      {{- end }}
---
# What Prometheus scrapes: the six services of every node.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mesh.fullname" . }}-metrics
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
    app.kubernetes.io/component: metrics
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "mesh.selectorLabels" . | nindent 4 }}
  ports:
    {{- range $service, $port := fromYaml (include "mesh.metricsPorts" .) }}
    - name: http-{{ $service }}
      port: {{ $port }}
      targetPort: {{ if and (eq $service "gateway") ($.Values.monitoring).separatePort }}metrics{{ else }}http-{{ $service }}{{ end }}
    {{- end }}
{{- if .Values.externalLinks.enabled }}
{{- range $ordinal := until (include "mesh.externalLinks" . | int) }}
---
# Links from outside reach one node each: a node's identity is checked, so they cannot be balanced over nodes.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mesh.fullname" $root }}-node-{{ $ordinal }}
  namespace: {{ $root.Release.Namespace }}
  labels:
    {{- include "mesh.labels" $root | nindent 4 }}
    app.kubernetes.io/component: external-link
  {{- with $root.Values.externalLinks.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $root.Values.externalLinks.type }}
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true  # One failed layer makes the whole pod unready.
  selector:
    {{- include "mesh.selectorLabels" $root | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "mesh.fullname" $root }}-{{ $ordinal }}
  ports:
    - name: link
      port: 40511
      targetPort: link
      {{- if lt $ordinal (len ($root.Values.externalLinks.nodePorts | default list)) }}
      nodePort: {{ index $root.Values.externalLinks.nodePorts $ordinal }}
      {{- end }}
{{- end }}
{{- end }}
