{{/* A node's pod and the pod that checks its settings share these parts, so that the check sees what the start will see. */}}

{{/* Takes the root, a service and its values. With "pod", the service believes that it runs in the pod of that name. */}}
{{- define "mesh.environment" -}}
{{- $root := .root -}}
{{- $service := .service -}}
{{- $values := .values -}}
env:
  - name: POD_IP
    valueFrom:
      fieldRef:
        fieldPath: status.podIP
  - name: POD_NAME
    {{- with .pod }}
    value: {{ . }}
    {{- else }}
    valueFrom:
      fieldRef:
        fieldPath: metadata.name
    {{- end }}
  {{- /* Server-side apply refuses a name that occurs twice, so only the last definition of each is kept. */}}
  {{- $extraEnv := concat ($root.Values.extraEnv | default list) ($values.extraEnv | default list) }}
  {{- $extra := dict }}
  {{- range $index, $variable := $extraEnv }}{{ $_ := set $extra $variable.name $index }}{{ end }}
  {{- range $index, $variable := $extraEnv }}
  {{- if eq $index (get $extra $variable.name) }}
  - {{ toJson $variable }}
  {{- end }}
  {{- end }}
  {{- range $name, $value := fromYaml (include "mesh.settings" (dict "root" $root "service" $service "values" $values)) }}
  {{- if not (hasKey $extra $name) }}
  - name: {{ $name }}
    value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
  {{- end }}
  {{- end }}
{{- with concat ($root.Values.extraEnvFrom | default list) ($values.extraEnvFrom | default list) }}
envFrom:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* Takes the root, a service and its values. */}}
{{- define "mesh.mounts" -}}
{{- $root := .root -}}
{{- $service := .service -}}
{{- $values := .values -}}
- name: data
  mountPath: /var/lib/nonos-mesh
  subPath: {{ $service }}
- name: tmp
  mountPath: /tmp
  subPath: {{ $service }}
- name: local-api
  mountPath: /run/nonos-mesh
{{- if eq $service "gateway" }}
- name: runtime
  mountPath: /run/nonos-mesh-runtime
  readOnly: true
- name: passphrase
  mountPath: /run/secrets/nonos-mesh
  readOnly: true
{{- if ($root.Values.follows).entries }}
- name: follows
  mountPath: /run/secrets/follows
  readOnly: true
{{- end }}
{{- if include "mesh.hasFolders" $root }}
- name: releases
  mountPath: /releases
{{- end }}
{{- if ($root.Values.realmKey).existingSecret }}
# With a subPath, a changed Secret would not reach the running pod.
- name: realm-key
  mountPath: /run/secrets/realm
  readOnly: true
{{- end }}
{{- if $root.Values.externalLinks.endpoints }}
- name: public-endpoints
  mountPath: /run/nonos-mesh-endpoints
  readOnly: true
{{- end }}
{{- if ($root.Values.tokens).existingSecret }}
- name: tokens
  mountPath: /run/secrets/tokens
  readOnly: true
{{- end }}
{{- end }}
{{- with $values.extraVolumeMounts }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end -}}

{{/* Lists the volumes of those mounts, except for "data". */}}
{{- define "mesh.volumes" -}}
{{- $extraVolumes := list -}}
{{- range .Values.extraVolumes }}{{ $extraVolumes = append $extraVolumes .name }}{{ end -}}
- name: runtime
  emptyDir:
    medium: Memory
    sizeLimit: 1Mi
- name: tmp
  emptyDir:
    sizeLimit: {{ .Values.tmpSize }}
- name: local-api
  emptyDir:
    medium: Memory
    sizeLimit: 1Mi
{{- with .Values.identity.passphrase }}
{{- /* Mounted in every revision, so that a rollback can still open a key that was encrypted later. */}}
- name: passphrase
  secret:
    secretName: {{ .existingSecret | default (printf "%s-passphrase" (include "mesh.fullname" $)) }}
    optional: {{ empty .existingSecret }}
    defaultMode: 0440
    items:
      - key: {{ .key }}
        path: passphrase
{{- end }}
{{- if (.Values.follows).entries }}
- name: follows
  secret:
    secretName: {{ required "follows.existingSecret must name a Secret that holds each zone's link under the zone's name" .Values.follows.existingSecret | quote }}
    defaultMode: 0440
{{- end }}
{{- if and (include "mesh.hasFolders" .) (not (has "releases" $extraVolumes)) }}
- name: releases
  emptyDir: {}
{{- end }}
{{- if (.Values.realmKey).existingSecret }}
- name: realm-key
  secret:
    secretName: {{ .Values.realmKey.existingSecret | quote }}
    defaultMode: 0440
    items:
      - key: {{ .Values.realmKey.key | default "realm-key" | quote }}
        path: keys
{{- end }}
{{- with include "mesh.tokenKeys" . | fromYaml }}
- name: tokens
  secret:
    secretName: {{ $.Values.tokens.existingSecret | quote }}
    defaultMode: 0440
    items:
      {{- range $kind, $key := . }}
      - key: {{ $key | quote }}
        path: {{ $kind }}
      {{- end }}
{{- end }}
{{- if .Values.externalLinks.endpoints }}
- name: public-endpoints
  configMap:
    name: {{ include "mesh.fullname" . }}-endpoints
    optional: true
{{- end }}
{{- with .Values.extraVolumes }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end -}}

{{- define "mesh.hasFolders" -}}
{{- range (.Values.follows).entries }}{{ if .folder }}true{{ end }}{{ end -}}
{{- end -}}
