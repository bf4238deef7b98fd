{{- if .Values.networkPolicy.enabled }}
{{- $ports := fromYaml (include "mesh.httpPorts" .) -}}
# Links and beacons come from anyone: that is what a mesh is for, and the gateway admits or refuses them.
# The admin API and metrics are for the operator's own pods. Local gRPC is on loopback only and not named here.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "mesh.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "mesh.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - port: 40511
          protocol: TCP
        - port: 40512
          protocol: UDP
    - ports:
        - port: {{ $ports.gateway }}
          protocol: TCP
      from:
        - podSelector:
            matchLabels:
              {{- include "mesh.selectorLabels" . | nindent 14 }}
        {{- with .Values.networkPolicy.adminFrom }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        - podSelector:
            matchLabels:
              {{- include "mesh.testLabels" . | nindent 14 }}
    {{- if (.Values.web).host }}
    - ports:
        - port: 8650
          protocol: TCP
      {{- with .Values.web.from }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
    {{- range include "mesh.sites" . | fromJsonArray }}
    - ports:
        - port: {{ .port }}
          protocol: TCP
      {{- with .from }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
    {{- $prometheus := dict "namespaceSelector" dict "podSelector" (dict "matchLabels" (dict "app.kubernetes.io/name" "prometheus")) }}
    {{- with .Values.networkPolicy.metricsFrom | default (ternary (list $prometheus) list .Values.serviceMonitor.enabled) }}
    - ports:
        {{- $scraped := include "mesh.metricsPorts" $ | fromYaml }}
        - port: {{ min $scraped.gateway $scraped.discovery }}
          endPort: {{ max $scraped.gateway $scraped.state }}
          protocol: TCP
      from:
        {{- toYaml . | nindent 8 }}
    {{- end }}
    {{- with .Values.networkPolicy.extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    # Cilium lets no ipBlock match a pod.
    - to:
        - podSelector:
            matchLabels:
              {{- include "mesh.selectorLabels" . | nindent 14 }}
    {{- with .Values.networkPolicy.egressTo }}
    - to:
        {{- range . }}
        - {{ ternary (dict "ipBlock" .) . (hasKey . "cidr") | toJson }}
        {{- end }}
    {{- end }}
{{- end }}
