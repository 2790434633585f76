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
{{- $release := include "swell.name" .root }}
{{- $all := .root.Values }}
{{- $own := .pool | empty | ternary $all.controllers (get $all.pools .pool) }}
{{- $component := .pool | empty | ternary "controller" (include "swell.component" .pool) }}
{{- $isEntrance := eq .pool "general" }}
{{- $selector := include "swell.selector" (list .root $component) | fromYaml }}
{{- $labels := merge (dict "app.kubernetes.io/part-of" $release) $selector }}
{{- $start := pick $all "command" "args" "envFrom" }}
{{- with include "swell.attached" .root }}
{{- $_ := set $labels "swell.io/cluster" . }}
{{- $_ := set $start "args" ($all.args | default (list "node" "--config" "/etc/swell/application.conf")) }}
{{- end }}
{{- $added := merge dict ($own.podLabels | default dict) $all.podLabels ($all.commonLabels | default dict) }}
{{- range $key, $value := $labels }}
{{- if ne (dig $key $value $added) $value }}
{{- fail (printf "podLabels and commonLabels must not change %s, by which pods find and admit each other, was: %s" $key (get $added $key)) }}
{{- end }}
{{- end }}
{{- range $all.volumes }}
{{- if has .name (list "state" "config" "tokens" "tls" "tmp") }}
{{- fail (print "volumes must not be named state, config, tokens, tls or tmp, like the chart's own, was: " .name) }}
{{- end }}
{{- end }}
{{- range $all.volumeMounts }}
{{- if regexMatch "^/(tmp|var/lib/swell|etc/swell/(tokens|tls|platform.conf|application.conf))/?$" (toString .mountPath) }}
{{- fail (print "volumeMounts must not use a path that the chart mounts, was: " .mountPath) }}
{{- end }}
{{- end }}
{{- $annotations := merge dict ($own.podAnnotations | default dict) $all.podAnnotations }}
{{- $evictable := "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" -}}
metadata:
  labels:
    {{- merge $labels $added | toYaml | nindent 4 }}
  annotations:
    checksum/config: {{ print (include (print .root.Template.BasePath "/config.yaml") .root) (get $annotations "checksum/config") | sha256sum | quote }}
    # Otherwise cluster-autoscaler removes no machine that has this pod, because of its emptyDir.
    {{ $evictable }}: {{ list "tmp" (get $annotations $evictable) | compact | join "," | quote }}
    {{- with omit $annotations "checksum/config" $evictable }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  {{- if .pool }}
  serviceAccountName: {{ $release }}
  # An upper limit: a pod ends as soon as its jobs have. Swell warns if this is too short for swell.longest-job.
  terminationGracePeriodSeconds: {{ include "swell.gracePeriod" .root }}
  {{- else }}
  serviceAccountName: {{ $release }}-controller
  terminationGracePeriodSeconds: 120
  {{- end }}
  enableServiceLinks: false
  securityContext:
    {{- toYaml $all.podSecurityContext | nindent 4 }}
  {{- with include "swell.scheduling" (dict "all" $all "own" $own "pool" .pool "selector" $selector) | fromYaml }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  {{- with $all.imagePullSecrets }}
  imagePullSecrets: {{ toJson . }}
  {{- end }}
  containers:
    - name: swell
      image: {{ required "image must name an image with Swell in it, such as --set image=registry.example/shop:1.4" $all.image | quote }}
      imagePullPolicy: {{ $all.imagePullPolicy }}
      {{- range $key, $value := $start }}
      {{- with $value }}
      {{ $key }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      env:
        {{- include "swell.env" . | nindent 8 }}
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
        {{- include "swell.resources" . | nindent 8 }}
      securityContext:
        {{- toYaml $all.securityContext | nindent 8 }}
      volumeMounts:
        {{- if not .pool }}
        - { name: state, mountPath: /var/lib/swell }
        {{- end }}
        - { name: config, mountPath: /etc/swell/platform.conf, subPath: platform.conf }
        - { name: config, mountPath: /etc/swell/application.conf, subPath: application.conf }
        - { name: tokens, mountPath: /etc/swell/tokens }
        {{- if $all.tls }}
        - { name: tls, mountPath: /etc/swell/tls }
        {{- end }}
        - { name: tmp, mountPath: /tmp }
        {{- with $all.volumeMounts }}{{ toYaml . | nindent 8 }}{{ end }}
  volumes:
    - name: config
      configMap: { name: {{ $release }} }
    - name: tokens
      secret:
        secretName: {{ include "swell.secret" .root }}
        defaultMode: 0440
    {{- if $all.tls }}
    - name: tls
      secret: { secretName: {{ include "swell.tlsSecret" .root }}, defaultMode: 0440 }
    {{- end }}
    - name: tmp
      emptyDir: {}
    {{- with $all.volumes }}{{ toYaml . | nindent 4 }}{{ end }}
{{- end }}

{{/* Where pods run. What controllers or a pool set replaces the value for all pods. */}}
{{- define "swell.scheduling" -}}
{{- $spec := dict }}
{{- range $key := list "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" }}
  {{- with get $.own $key | default (get $.all $key) }}{{ $_ := set $spec $key (deepCopy .) }}{{ end }}
{{- end }}
{{- $pods := dict "labelSelector" (dict "matchLabels" .selector) }}
{{- if not .pool }}
  {{- $constraints := $spec.topologySpreadConstraints | default list }}
  {{- $zones := dict "maxSkew" 1 "topologyKey" "topology.kubernetes.io/zone" "whenUnsatisfiable" "ScheduleAnyway" }}
  {{- if not (toJson $constraints | contains $zones.topologyKey) }}
    {{- $_ := set $spec "topologySpreadConstraints" (append $constraints $zones) }}
  {{- end }}
  {{- /* Not a second constraint: the scheduler would ignore both on machines without a zone. */}}
  {{- $machines := dict "weight" 100 "podAffinityTerm" (merge (dict "topologyKey" "kubernetes.io/hostname") $pods) }}
  {{- $_ := merge $spec (dict "affinity" (dict "podAntiAffinity" (dict "preferredDuringSchedulingIgnoredDuringExecution" (list $machines)))) }}
{{- end }}
{{- range $spec.topologySpreadConstraints }}
  {{- if not .labelSelector }}{{ $_ := merge . $pods }}{{ end }}
{{- end }}
{{- toYaml $spec }}
{{- end }}
