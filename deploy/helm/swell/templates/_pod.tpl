{{/* The component of a pool's pods, from the pool's name. Their Deployment is RELEASE-COMPONENT. */}}
{{- define "swell.component" -}}
{{ eq . "general" | ternary "node" (print "node-" .) }}
{{- end }}

{{/* Selects the pods of one component: list ROOT COMPONENT. */}}
{{- define "swell.selector" -}}
app.kubernetes.io/name: {{ (first .).Release.Name }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "swell.secret" -}}
{{ .Values.existingSecret | default (print .Release.Name "-tokens") }}
{{- end }}

{{- define "swell.longestJob" -}}
{{ kindIs "invalid" .Values.longestJobSeconds | ternary 20 .Values.longestJobSeconds | int }}
{{- end }}

{{/* Replicas take jobs until they are replaced, and the last may be the longest. The rest is for leaving the cluster. */}}
{{- define "swell.gracePeriod" -}}
{{- $needed := add .Values.replacementSeconds (include "swell.longestJob" .) 30 }}
{{- $given := .Values.terminationGracePeriodSeconds | default $needed | int }}
{{- if lt $given $needed }}
{{- fail (printf "terminationGracePeriodSeconds must be at least %d for longestJobSeconds and replacementSeconds, was: %d" $needed $given) }}
{{- end }}
{{- $given }}
{{- end }}

{{/* The pod template of controllers and pools: dict "root" ROOT "pool" NAME, with an empty name for controllers. */}}
{{- define "swell.pod" -}}
{{- $release := .root.Release.Name }}
{{- $all := .root.Values }}
{{- $own := .pool | empty | ternary $all.controllers (get $all.pools .pool) }}
{{- $component := .pool | empty | ternary "controller" (include "swell.component" .pool) }}
{{- $isEntrance := eq .pool "general" -}}
metadata:
  labels:
    {{- include "swell.selector" (list .root $component) | nindent 4 }}
    app.kubernetes.io/part-of: {{ $release }}
    {{- with $all.podLabels }}{{ toYaml . | nindent 4 }}{{ end }}
  annotations:
    checksum/config: {{ include (print .root.Template.BasePath "/config.yaml") .root | sha256sum | quote }}
    # Otherwise cluster-autoscaler removes no machine that has this pod, because of its emptyDir.
    cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    {{- with $all.podAnnotations }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  {{- if .pool }}
  serviceAccountName: {{ $release }}
  # An upper limit: a pod ends as soon as its jobs have. Swell warns if this is too short for swell.longest-job.
  terminationGracePeriodSeconds: {{ include "swell.gracePeriod" .root }}
  {{- else }}
  serviceAccountName: {{ $release }}-controller
  terminationGracePeriodSeconds: 120
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels:
          {{- include "swell.selector" (list .root $component) | nindent 10 }}
  {{- end }}
  enableServiceLinks: false
  securityContext:
    {{- toYaml $all.podSecurityContext | nindent 4 }}
  {{- range $key, $value := merge (pick $own "nodeSelector" "tolerations") (pick $all "imagePullSecrets") }}
  {{- with $value }}
  {{ $key }}:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- end }}
  containers:
    - name: swell
      image: {{ required "image must name an image with Swell in it, such as --set image=registry.example/shop:1.4" $all.image | quote }}
      imagePullPolicy: {{ $all.imagePullPolicy }}
      {{- range $key, $value := pick $all "command" "args" "envFrom" }}
      {{- with $value }}
      {{ $key }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      env:
        - { name: SWELL_PLATFORM_CONFIG, value: /etc/swell/platform.conf }
        - name: POD_IP
          valueFrom: { fieldRef: { fieldPath: status.podIP } }
        - { name: POD_ROLE, value: {{ .pool | empty | ternary "controller" "replica" }} }
        - { name: SERVE_HTTP, value: {{ and $isEntrance $all.service.swellHttp | quote }} }
        - { name: SERVE_CALLERS, value: {{ and $isEntrance (or $all.service.swellHttp $all.service.applicationPort) | empty | not | quote }} }
        {{- if .pool }}
        - { name: SWELL_POOL, value: {{ .pool | quote }} }
        - name: SWELL_NODE_ID
          valueFrom: { fieldRef: { fieldPath: metadata.name } }
        # What the pod offers to replicas: as much as it requests, and as its pool declares.
        {{- range $key, $amount := merge (dict "cpu" $own.cpu) ($own.offers | default dict) }}
        - { name: POD_{{ $key | upper | replace "-" "_" }}, value: {{ quote $amount }} }
        {{- end }}
        {{- if $all.service.applicationPort }}
        # How long Spring Boot lets the requests of its own server finish.
        - { name: SPRING_LIFECYCLE_TIMEOUTPERSHUTDOWNPHASE, value: {{ include "swell.gracePeriod" .root }}s }
        {{- end }}
        {{- end }}
        # Otherwise Java would start threads for all processors of the machine, whose memory comes on top of the heap.
        - name: JAVA_TOOL_OPTIONS
          value: {{ printf "-XX:ActiveProcessorCount=%d -XX:MaxRAMPercentage=%d %s" ($own.cpu | default 2 | ceil | int) (.pool | empty | ternary 60 70) $all.javaOptions | trim | quote }}
        {{- with concat $all.env ($own.env | default list) }}{{ toYaml . | nindent 8 }}{{ end }}
      ports:
        - { name: cluster, containerPort: 25520 }
        - { name: bootstrap, containerPort: 8558 }
        - { name: management, containerPort: 25580 }
        {{- if and $isEntrance $all.service.swellHttp }}
        - { name: http, containerPort: 8000 }
        {{- end }}
        {{- if and $isEntrance $all.service.applicationPort }}
        - { name: http-app, containerPort: {{ $all.service.applicationPort }} }
        {{- end }}
      startupProbe:
        httpGet: { path: /alive, port: management }
        periodSeconds: 2
        failureThreshold: {{ div $all.startupSeconds 2 }}
      livenessProbe:
        httpGet: { path: /alive, port: management }
        timeoutSeconds: 5
        failureThreshold: 6
      # An empty pod of a pool fails this probe before it is removed.
      readinessProbe:
        httpGet: { path: /ready, port: management }
        periodSeconds: 2
        timeoutSeconds: 5
      # Lets `swell status` quote why a pod has crashed.
      terminationMessagePolicy: FallbackToLogsOnError
      resources:
        {{- if .pool }}
        {{- $memory := printf "%dMi" (int $own.memoryMiB) }}
        {{- $size := dict "requests" (dict "cpu" (toString $own.cpu) "memory" $memory) "limits" (dict "memory" $memory) }}
        {{- mergeOverwrite $size ($own.resources | default dict) | toYaml | nindent 8 }}
        {{- else }}
        {{- toYaml $own.resources | nindent 8 }}
        {{- end }}
      securityContext:
        {{- toYaml $all.securityContext | nindent 8 }}
      volumeMounts:
        {{- if not .pool }}
        - { name: state, mountPath: /var/lib/swell }
        {{- end }}
        - { name: config, mountPath: /etc/swell/platform.conf, subPath: platform.conf }
        - { name: config, mountPath: /etc/swell/application.conf, subPath: application.conf }
        - { name: tokens, mountPath: /etc/swell/tokens }
        - { name: tls, mountPath: /etc/swell/tls }
        - { name: tmp, mountPath: /tmp }
        {{- with $all.volumeMounts }}{{ toYaml . | nindent 8 }}{{ end }}
  volumes:
    - name: config
      configMap: { name: {{ $release }} }
    - name: tokens
      secret:
        secretName: {{ include "swell.secret" .root }}
        defaultMode: 0440
    - name: tls
      secret: { secretName: {{ $release }}-tls, defaultMode: 0440, optional: {{ not $all.tls }} }
    - name: tmp
      emptyDir: {}
    {{- with $all.volumes }}{{ toYaml . | nindent 4 }}{{ end }}
{{- end }}
