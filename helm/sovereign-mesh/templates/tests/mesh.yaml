{{- $name := include "mesh.fullname" . -}}
# helm test: every node is ready and healthy, and has a link if there is another.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.testLabels" . | nindent 4 }}
  annotations:
    helm.sh/hook: test
    # helm uninstall leaves hooks behind, so the pod goes when it has ended.
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed
    helm.sh/hook-output-log-policy: hook-failed
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- with .Values.image.pullSecrets }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- include "mesh.machines" . | indent 2 }}
  {{- with (.Values.affinity).nodeAffinity }}
  affinity:
    nodeAffinity:
      {{- toYaml . | nindent 6 }}
  {{- end }}
  securityContext:
    {{- include "mesh.podSecurity" . | nindent 4 }}
  containers:
    - name: test
      {{- include "mesh.scriptContainer" . | nindent 6 }}
      command: [/opt/mesh/check-mesh]
      args:
        {{- range $ordinal := until (include "mesh.replicas" . | int) }}
        - {{ $name }}-{{ $ordinal }}.{{ $name }}-peers
        {{- end }}
      resources:
        requests: {cpu: 10m, memory: 16Mi}
        limits: {memory: 64Mi}
