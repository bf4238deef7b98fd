{{- $root := . -}}
{{- $ports := fromYaml (include "mesh.httpPorts" .) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "mesh.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "mesh.labels" . | nindent 4 }}
  annotations:
    sovereign-mesh/replicas: {{ .Values.replicas | quote }}
spec:
  replicas: {{ include "mesh.replicas" . }}
  serviceName: {{ include "mesh.fullname" . }}-peers
  # Nodes are equals: none waits for another.
  podManagementPolicy: Parallel
  {{- with .Values.updateStrategy }}
  updateStrategy:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "mesh.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "mesh.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        kubectl.kubernetes.io/default-container: gateway
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "mesh.serviceAccountName" . }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        {{- include "mesh.podSecurity" . | nindent 8 }}
      {{- if or .Values.persistence.enabled .Values.extraInitContainers }}
      initContainers:
        {{- if .Values.persistence.enabled }}
        # Left to the kubelet, the services' folders would belong to root on a volume that ignores fsGroup.
        - name: volume
          {{- include "mesh.scriptContainer" . | nindent 10 }}
          command:
            - sh
            - -c
            - |
              for service in {{ keys $ports | sortAlpha | join " " }}; do
                mkdir -p /data/$service && test -w /data/$service && continue
                echo "User $(id -u) cannot write to this pod's volume. If it ignores fsGroup, as hostPath and NFS do," \
                  "run on its machine: chown -R $(id -u):$(id -g) FOLDER. The pod then starts by itself."
                exit 1
              done
              [ "$PAUSED_POD" = "$POD_NAME" ] || exit 0
              echo "This node is paused for a backup or a restore. To start it, delete the ConfigMap {{ include "mesh.fullname" . }}-pause and then this pod."
              trap 'exit 1' TERM
              sleep infinity &
              wait
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: PAUSED_POD
              valueFrom:
                configMapKeyRef:
                  name: {{ include "mesh.fullname" . }}-pause
                  key: pod
                  optional: true
          # These add nothing to the pod's, and meet the same quotas.
          resources:
            {{- toYaml .Values.services.discovery.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /data
        {{- end }}
        {{- with .Values.extraInitContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
      containers:
        {{- range $service, $values := .Values.services }}
        {{- $port := index $ports $service | int }}
        - name: {{ $service }}
          image: {{ include "mesh.image" (dict "root" $root "service" $service) }}
          imagePullPolicy: {{ $root.Values.image.pullPolicy }}
          terminationMessagePolicy: FallbackToLogsOnError
          {{- include "mesh.environment" (dict "root" $root "service" $service "values" $values) | trim | nindent 10 }}
          ports:
            - name: http-{{ $service }}
              containerPort: {{ $port }}
            {{- if eq $service "gateway" }}
            - name: link
              containerPort: 40511
            - name: beacon
              containerPort: 40512
              protocol: UDP
            {{- if ($root.Values.monitoring).separatePort }}
            - name: metrics
              containerPort: {{ (include "mesh.metricsPorts" $root | fromYaml).gateway }}
            {{- end }}
            {{- if ($root.Values.web).host }}
            - name: web
              containerPort: 8650
            {{- end }}
            {{- range include "mesh.sites" $root | fromJsonArray }}
            {{- if .listens }}
            - name: {{ .portName }}
              containerPort: {{ .port }}
            {{- end }}
            {{- end }}
            {{- end }}
          startupProbe:
            {{- include "mesh.probe" (dict "root" $root "path" "/livez" "port" $port) | nindent 12 }}
            failureThreshold: {{ div (add $root.Values.probes.startupSeconds $root.Values.probes.periodSeconds -1) $root.Values.probes.periodSeconds }}
          livenessProbe:
            {{- include "mesh.probe" (dict "root" $root "path" "/livez" "port" $port) | nindent 12 }}
          readinessProbe:
            {{- if and (eq $service "gateway") (include "mesh.awaited" $root) }}
            exec:
              command: {{ printf "/opt/mesh/healthcheck %s" (include "mesh.awaited" $root) | trim | splitList " " | toJson }}
            periodSeconds: {{ $root.Values.probes.periodSeconds }}
            timeoutSeconds: {{ $root.Values.probes.timeoutSeconds }}
            {{- else }}
            {{- include "mesh.probe" (dict "root" $root "path" "/readyz" "port" $port) | nindent 12 }}
            {{- end }}
          {{- with include "mesh.drain" (dict "root" $root "container" $service) }}
          {{- . | nindent 10 }}
          {{- end }}
          resources:
            {{- toYaml $values.resources | nindent 12 }}
          securityContext:
            {{- include "mesh.containerSecurity" $root | nindent 12 }}
          volumeMounts:
            {{- include "mesh.mounts" (dict "root" $root "service" $service "values" $values) | nindent 12 }}
            {{- if and (eq $service "gateway") (include "mesh.readsScale" $root) }}
            - name: scale
              mountPath: /run/secrets/scale
              readOnly: true
            {{- end }}
        {{- end }}
        - name: runtime
          {{- include "mesh.scriptContainer" . | nindent 10 }}
          command: [/opt/mesh/runtime]
          # Each probe starts a small JVM, so it runs seldom.
          # A restart takes the pod out of its Services, and a rush of visitors slows all pods at once, so the probe is patient.
          livenessProbe:
            exec:
              command: [/opt/mesh/runtime, check]
            initialDelaySeconds: {{ .Values.probes.startupSeconds }}
            periodSeconds: 30
            timeoutSeconds: 30
            failureThreshold: 10
          {{- with include "mesh.drain" (dict "root" . "container" "runtime") }}
          {{- . | nindent 10 }}
          {{- end }}
          resources:
            {{- toYaml .Values.runtime.resources | nindent 12 }}
          volumeMounts:
            - name: runtime
              mountPath: /run/nonos-mesh-runtime
        {{- if .Values.persistence.liveBackup }}
        # It only waits for kubectl exec, so that no service needs to see another's data.
        - name: backup
          {{- include "mesh.scriptContainer" . | nindent 10 }}
          command: [sh, -c, "trap exit TERM; sleep infinity & wait"]
          resources:
            requests: {cpu: 1m, memory: 8Mi}
            limits: {memory: 192Mi}
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
              subPath: backup
        {{- end }}
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- include "mesh.volumes" . | nindent 8 }}
        {{- if include "mesh.readsScale" . }}
        - name: scale
          projected:
            defaultMode: 0440
            sources:
              - serviceAccountToken:
                  path: token
                  expirationSeconds: 3600
              - configMap:
                  name: kube-root-ca.crt
                  optional: true
        {{- end }}
        {{- if not .Values.persistence.enabled }}
        - name: data
          emptyDir:
            sizeLimit: {{ include "mesh.volumeSize" . }}
        {{- end }}
      {{- include "mesh.machines" . | indent 6 }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        {{- if .Values.topologySpreadConstraints }}
        {{- toYaml .Values.topologySpreadConstraints | nindent 8 }}
        {{- else }}
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "mesh.selectorLabels" . | nindent 14 }}
        {{- end }}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- include "mesh.selectorLabels" . | nindent 10 }}
        {{- with .Values.persistence.annotations }}
        annotations:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      spec:
        accessModes:
          {{- toYaml .Values.persistence.accessModes | nindent 10 }}
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ include "mesh.claimSize" . }}
  {{- end }}
