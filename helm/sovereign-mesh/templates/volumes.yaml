{{- if .Values.persistence.enabled }}
{{- range $ordinal, $volume := .Values.persistence.local }}
{{- $pod := printf "%s-%d" (include "mesh.fullname" $) $ordinal }}
---
# For a cluster without a storage class. Unlike hostPath, "local" honours fsGroup and keeps the pod on its machine.
apiVersion: v1
kind: PersistentVolume
metadata:
  name: {{ $pod }}.{{ $.Release.Namespace }}
  labels:
    {{- include "mesh.labels" $ | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  capacity:
    storage: {{ include "mesh.claimSize" $ }}
  accessModes:
    {{- toYaml $.Values.persistence.accessModes | nindent 4 }}
  claimRef:
    namespace: {{ $.Release.Namespace }}
    name: data-{{ $pod }}
  local:
    path: {{ $volume.path | quote }}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions:
            - {key: kubernetes.io/hostname, operator: In, values: [{{ $volume.hostname | quote }}]}
{{- end }}
{{- end }}
