{{/* A quantity of Kubernetes, such as 500m or 2Gi, as a number. */}}
{{- define "swell.quantity" -}}
{{- $factors := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 }}
{{- $unit := regexFind "[A-Za-z]*$" (toString .) }}
{{- mulf (trimSuffix $unit (toString .)) (get $factors $unit | required (print "the unit must be m, k, M, G, Ki, Mi or Gi, was: " .)) }}
{{- end }}

{{/* The resources of a container: dict "root" ROOT "pool" NAME, with an empty name for controllers. */}}
{{- define "swell.resources" -}}
{{- if .pool }}
  {{- $own := get .root.Values.pools .pool }}
  {{- $declared := dict "cpu" (toString $own.cpu) "memory" (printf "%dMi" (int $own.memoryMiB)) }}
  {{- $resources := mergeOverwrite (dict "requests" (deepCopy $declared) "limits" (pick $declared "memory")) ($own.resources | default dict) }}
  {{- range $kind, $amounts := pick $resources "requests" "limits" }}
    {{- range $key, $amount := pick $amounts "cpu" "memory" }}
      {{- $excess := subf (include "swell.quantity" $amount) (include "swell.quantity" (get $declared $key)) }}
      {{- if or (lt $excess 0.0) (and (gt $excess 0.0) (ne (print $kind "." $key) "limits.cpu")) }}
        {{- fail (printf "pools.%s.resources.%s.%s contradicts the pool's %s: set its cpu and memoryMiB instead, was: %v" $.pool $kind $key (get $declared $key) $amount) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- toYaml $resources }}
{{- else }}
  {{- toYaml .root.Values.controllers.resources }}
{{- end }}
{{- end }}

{{/* The JVM of a container, from the same dict: its `options`, and the `offeredMiB` of its heap that replicas get. */}}
{{- define "swell.jvm" -}}
{{- $all := .root.Values }}
{{- $own := .pool | empty | ternary $all.controllers (get $all.pools .pool) }}
{{- $path := .pool | empty | ternary "controllers" (print "pools." .pool) }}
{{- $limit := include "swell.resources" . | fromYaml | dig "limits" "memory" "" | required "controllers.resources.limits.memory must be set, since the heap follows from it" }}
{{- $memory := divf (include "swell.quantity" $limit) 1048576 | int }}
{{- if lt $memory 320 }}
  {{- fail (printf "the memory of %s must be at least 320 MiB, since the JVM needs 170 MiB beside its heap, was: %v" $path $limit) }}
{{- end }}

{{- /* The user's options, in the order in which Java reads them. */}}
{{- $variables := dict }}
{{- range concat $all.env ($own.env | default list) }}
  {{- if and (eq .name "JAVA_TOOL_OPTIONS") .valueFrom }}
    {{- fail "env: JAVA_TOOL_OPTIONS must have a value, to which the chart adds its own options; use JDK_JAVA_OPTIONS for valueFrom" }}
  {{- end }}
  {{- $_ := set $variables .name .value }}
{{- end }}
{{- $added := list $all.javaOptions $variables.JAVA_TOOL_OPTIONS $own.javaOptions | compact }}
{{- $given := concat $added (list $variables.JDK_JAVA_OPTIONS $variables.JAVA_OPTS $variables.SWELL_JAVA_OPTS) $all.command $all.args (list $variables._JAVA_OPTIONS) | compact | join " " }}
{{- with regexFind "-XX:(MaxRAM=|MaxRAMFraction=|-UseContainerSupport)\\S*" $given }}
  {{- fail (print "the heap must be set with -Xmx or -XX:MaxRAMPercentage, so that the pool can declare it, was: " .) }}
{{- end }}

{{- /* Classes, compiled code and threads take 170 MiB. A tenth of the rest is for what grows with the heap, such as buffers. */}}
{{- $most := sub $memory 170 }}
{{- $percent := div (mul $most 90) $memory | min 70 }}
{{- $heap := div (mul $memory $percent) 100 }}
{{- range regexFindAll "-XX:MaxRAMPercentage=[0-9.]+" $given -1 }}
  {{- $heap = mulf $memory (regexFind "[0-9.]+" .) 0.01 | int }}
{{- end }}
{{- range regexFindAll "(-Xmx|-XX:MaxHeapSize=)[0-9]+[kKmMgG]?" $given -1 }}
  {{- $size := regexReplaceAll "[KMG]" (regexFind "[0-9]+.?" . | upper) "${0}i" }}
  {{- $heap = divf (include "swell.quantity" $size) 1048576 | int }}
{{- end }}
{{- if gt $heap $most }}
  {{- fail (printf "the heap of %s must be at most %d MiB, since the JVM needs 170 MiB beside it: raise the memory or set %s.javaOptions, was: %d MiB" $path $most $path $heap) }}
{{- end }}

{{- /* Java would take Serial for any heap on one CPU, and pause for seconds. On a small heap Serial pauses briefly and saves memory. */}}
{{- $named := regexFindAll "-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah)GC" $given -1 | uniq }}
{{- if gt (len $named) 1 }}
  {{- fail (printf "the options of %s must name one garbage collector, was: %s" $path (join " " $named)) }}
{{- end }}
{{- $collector := first $named | default (lt $heap 512 | ternary "-XX:+UseSerialGC" "-XX:+UseG1GC") }}

{{- /* Otherwise Java would start threads for all processors of the machine, whose memory comes on top of the heap. */}}
{{- $processors := include "swell.quantity" ($own.cpu | default 2) | ceil | int }}
{{- $options := list (printf "-XX:ActiveProcessorCount=%d -XX:MaxRAMPercentage=%d" $processors $percent) (empty $named | ternary $collector "") "-XX:+ExitOnOutOfMemoryError" }}
options: {{ concat $options $added | compact | join " " | quote }}

{{- /* As replica-host.resources.memory = auto computes it. Two collectors keep a survivor space empty. */}}
{{- $usable := get (dict "-XX:+UseSerialGC" 0.96 "-XX:+UseParallelGC" 0.88) $collector | default 1 | mulf $heap }}
offeredMiB: {{ subf (mulf $usable 0.8) 32 | maxf (divf $usable 4) | int }}
{{- end }}
