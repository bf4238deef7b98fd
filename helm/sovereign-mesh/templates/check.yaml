{{- if .Values.checkSettings }}
{{- $root := . -}}
{{- $name := include "mesh.fullname" . -}}
# Before an upgrade changes anything, each service's new image reads its new settings. A pod that has failed stays, for its log.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-check
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: {{ include "mesh.name" . }}-check
    app.kubernetes.io/instance: {{ .Release.Name }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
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
    {{- range $service, $values := .Values.services }}
    {{- $container := dict "root" $root "service" $service "values" $values "pod" (printf "%s-0" $name) }}
    - name: {{ $service }}
      image: {{ include "mesh.image" $container }}
      imagePullPolicy: {{ $root.Values.image.pullPolicy }}
      terminationMessagePolicy: FallbackToLogsOnError
      args: [check-settings]
      {{- include "mesh.environment" $container | trim | nindent 6 }}
      # Some default limits depend on the memory limit. The check itself needs little, and should fit beside the nodes.
      resources:
        requests: {cpu: 10m, memory: 64Mi}
        {{- with ($values.resources).limits }}
        limits:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      securityContext:
        {{- include "mesh.containerSecurity" $root | nindent 8 }}
      volumeMounts:
        {{- include "mesh.mounts" $container | nindent 8 }}
    {{- end }}
  volumes:
    {{- include "mesh.volumes" . | nindent 4 }}
    - name: data
      emptyDir: {}
{{- end }}
