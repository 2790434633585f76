{{/* The variables that tell a node its place in the cluster: dict "root" ROOT "pool" NAME, with an empty name for controllers. */}}
{{- define "swell.fixedEnv" -}}
{{- $all := .root.Values }}
{{- $own := .pool | empty | ternary $all.controllers (get $all.pools .pool) }}
{{- $isEntrance := eq .pool "general" -}}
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
{{- range $key, $amount := merge (dict "cpu" (include "swell.quantity" $own.cpu)) ($own.offers | default dict) }}
- { name: POD_{{ $key | upper | replace "-" "_" }}, value: {{ quote $amount }} }
{{- end }}
{{- end }}
{{- end }}

{{/* All variables of a container, from the same dict. Each name occurs once, or Kubernetes would refuse or garble an update. */}}
{{- define "swell.env" -}}
{{- $all := .root.Values }}
{{- $own := .pool | empty | ternary $all.controllers (get $all.pools .pool) }}
{{- $given := concat $all.env ($own.env | default list) }}
{{- if and .pool $all.service.applicationPort }}
  {{- /* How long Spring Boot lets the requests of its own server finish. */}}
  {{- $given = prepend $given (dict "name" "SPRING_LIFECYCLE_TIMEOUTPERSHUTDOWNPHASE" "value" (print (include "swell.gracePeriod" .root) "s")) }}
{{- end }}
{{- $names := list }}
{{- $byName := dict }}
{{- range $given }}
  {{- $names = append $names .name }}
  {{- $_ := set $byName .name . }}
{{- end }}
{{- $fixed := include "swell.fixedEnv" . }}
{{- range fromYamlArray $fixed }}
  {{- if not (deepEqual . (get $byName .name | default .)) }}
    {{- fail (printf "env must not change %s, which the chart sets from its other values" .name) }}
  {{- end }}
  {{- $names = without $names .name }}
{{- end }}
{{- $fixed }}
{{- range without (uniq $names) "JAVA_TOOL_OPTIONS" }}
- {{ get $byName . | toJson }}
{{- end }}
- name: JAVA_TOOL_OPTIONS
  value: {{ (include "swell.jvm" . | fromYaml).options | quote }}
{{- end }}
