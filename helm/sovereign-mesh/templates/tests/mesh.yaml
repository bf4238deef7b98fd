{{- $name := include "mesh.fullname" . -}}
# helm test: every node is ready, and has a link if there is another.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.testLabels" . | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- with .Values.image.pullSecrets }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: test
      image: {{ include "mesh.image" (dict "root" . "service" "gateway") }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command: [/opt/mesh/check-mesh]
      args:
        {{- range $ordinal := until (int .Values.replicas) }}
        - {{ $name }}-{{ $ordinal }}.{{ $name }}-peers
        {{- end }}
      resources:
        requests: {cpu: 10m, memory: 16Mi}
        limits: {memory: 64Mi}
      securityContext:
        {{- include "mesh.containerSecurity" . | nindent 8 }}
