{{- $attached := include "swell.attached" . }}
{{- $size := add .Values.controllers.replicas 7 }}
{{- range $name, $pool := .Values.pools }}
{{- $size = add $size $pool.maxNodes }}
{{- if and (gt (int $pool.minNodes) (int $pool.maxNodes)) (gt (int $pool.maxNodes) 0) }}
{{- fail (printf "pools.%s.minNodes must not be above maxNodes (%d), was: %d" $name (int $pool.maxNodes) (int $pool.minNodes)) }}
{{- end }}
{{- end }}
{{- if not (or .Values.tls (contains "private-network" .Values.config)) }}
{{- fail "tls must be true, or any process that reaches a pod can join the cluster. If only trusted processes can, add swell.cluster.private-network = true to config" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "swell.name" . }}
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
data:
  application.conf: {{ .Values.config | quote }}
  platform.conf: |
    # What Kubernetes determines. Each pod puts this file over the settings of its image, since SWELL_PLATFORM_CONFIG names it.
    include "swell-discovery.conf"
    {{- if .Values.tls }}
    include "swell-tls.conf"
    {{- end }}

    akka {
      remote.artery.canonical { hostname = ${POD_IP}, port = 25520 }
      cluster { roles = [${POD_ROLE}, handle], seed-nodes = [] }
      # Pods find all others, not only the controllers' pods: if those are all replaced at once, the new ones join the
      # remaining cluster.
      {{- if $attached }}
      discovery { method = swell-pods, swell-pods { label-selector = "swell.io/cluster={{ $attached }}", container = "" } }
      {{- else }}
      discovery { method = swell-pods, swell-pods.label-selector = "app.kubernetes.io/name={{ include "swell.name" . }}" }
      {{- end }}
      # A controller pod may be the only pod. The API server lists all pods, and a cluster forms only when all of them answer.
      management.cluster.bootstrap.contact-point-discovery.required-contact-point-nr = 1
    }

    swell {
      {{- if not (kindIs "invalid" .Values.longestJobSeconds) }}
      longest-job = {{ include "swell.longestJob" . }}s
      {{- end }}
      # Most pods at a time: controllers, pools, and some for rollouts and for services that call deployments.
      cluster { size = {{ $size }}, state-folder = "/var/lib/swell" }
      management { enabled = true, host = "0.0.0.0", port = 25580, token-file = "/etc/swell/tokens/tokens" }
      http { enabled = ${SERVE_HTTP}, host = "0.0.0.0", port = 8000, token-file = "/etc/swell/tokens/callers" }
      replica-host { serves-callers = ${SERVE_CALLERS}, replacement-timeout = {{ empty $attached | ternary .Values.replacementSeconds 0 | int }}s }
      {{- if include "swell.onlyAdvises" . }}
      deployment-defaults.autoscaling.recommend-only = true
      {{- end }}
      {{- range $name, $pool := .Values.pools }}

      node-pools.{{ $name }} {
        provider = kubernetes
        kubernetes.deployment = "{{ include "swell.deployment" (list $ $name) }}"
        {{- if $attached }}
        # A server takes a whole pod, whatever its size.
        resources.swell-server = 1
        {{- else }}
        {{- $jvm := include "swell.jvm" (dict "root" $ "pool" $name) | fromYaml }}
        # A pod's CPU, and the part of its heap that replicas get.
        resources { cpu = {{ include "swell.quantity" $pool.cpu }}, memory = {{ int $jvm.offeredMiB }}MiB{{ range $key, $amount := $pool.offers }}, {{ $key }} = {{ $amount }}{{ end }} }
        {{- end }}
        {{- if ne $name "general" }}
        # Its pods are not behind the Service, so they add nothing to a web or gRPC server.
        resources.swell-server = null
        {{- end }}
        min-nodes = {{ int $pool.minNodes }}
        max-nodes = {{ int $pool.maxNodes }}
      }
      {{- end }}

      # What this pod offers beside its heap.
      replica-host.resources.cpu = ${?POD_CPU}
      {{- $offered := dict }}
      {{- range .Values.pools }}{{ $offered = merge $offered (.offers | default dict) }}{{ end }}
      {{- range $key, $amount := $offered }}
      replica-host.resources.{{ $key }} = ${?POD_{{ $key | upper | replace "-" "_" }}}
      {{- end }}
    }

    include "application.conf"
