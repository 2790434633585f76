{{/*
What the names of all objects begin with. A Service's name must begin with a letter and have no dot, and a StatefulSet whose name has
more than 52 characters creates no pod. The hash keeps changed names apart.
*/}}
{{- define "swell.name" -}}
{{- $isSubchart := contains "/charts/" .Template.BasePath }}
{{- $name := .Values.fullnameOverride | default ($isSubchart | ternary (print .Release.Name "-" .Chart.Name) .Release.Name) }}
{{- if regexMatch "^[a-z][a-z0-9-]{0,40}$" $name }}
{{- $name }}
{{- else }}
{{- $plain := regexReplaceAll "[^a-z0-9]+" (lower $name) "-" }}
{{- regexReplaceAll "^[0-9]" $plain "swell-${0}" | trunc 32 | trimSuffix "-" }}-{{ sha256sum $name | trunc 8 }}
{{- end }}
{{- end }}

{{/* The component of a pool's pods, from the pool's name. Their Deployment is NAME-COMPONENT. */}}
{{- define "swell.component" -}}
{{ eq . "general" | ternary "node" (print "node-" .) }}
{{- end }}

{{- define "swell.secret" -}}
{{ .Values.existingSecret | default (print (include "swell.name" .) "-tokens") }}
{{- end }}

{{/* The secret with the certificates. Pods that the chart attaches to have one already, and the controllers need the same authority. */}}
{{- define "swell.tlsSecret" -}}
{{- if and (include "swell.attached" .) (not .Values.existingTlsSecret) }}
{{- fail "existingTlsSecret must name the secret that the pods of existingDeployment have in /etc/swell/tls" }}
{{- end }}
{{- .Values.existingTlsSecret | default (print (include "swell.name" .) "-tls") }}
{{- end }}

{{/* Selects the pods of one component: list ROOT COMPONENT. */}}
{{- define "swell.selector" -}}
app.kubernetes.io/name: {{ include "swell.name" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "swell.labels" -}}
{{ merge (dict "app.kubernetes.io/name" (include "swell.name" .)) (.Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{/* The Deployment of a pool: list ROOT POOL. */}}
{{- define "swell.deployment" -}}
{{ (get (first .).Values.pools (last .)).existingDeployment | default (print (include "swell.name" (first .)) "-" (include "swell.component" (last .))) }}
{{- end }}

{{/* The existing Deployment that the chart attaches to; empty for none. Its pods and the controllers have it in the label swell.io/cluster. */}}
{{- define "swell.attached" -}}
{{- range $name, $pool := .Values.pools }}
  {{- with $pool.existingDeployment }}
    {{- if gt (len $.Values.pools) 1 }}
      {{- fail (printf "pools.%s.existingDeployment needs general to be the only pool" $name) }}
    {{- else if eq . (include "swell.name" $) }}
      {{- fail (printf "the release must have another name than existingDeployment, such as %s-swell, or its objects would clash with yours" .) }}
    {{- else if not (contains "server" $.Values.config) }}
      {{- fail (printf "config must declare the server of existingDeployment, since the controller does not run your application: swell.deployments.%s { server = true, autoscaling { max-replicas = 10, slo.wait = 500ms } }. An application with its own actor system needs no chart: see docs/start/cluster-on-kubernetes.md" .) }}
    {{- end }}
    {{- . }}
  {{- else }}
    {{- if hasKey $pool "control" }}{{ fail (printf "pools.%s.control needs existingDeployment" $name) }}{{ end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Not empty while Swell must leave that Deployment as it is. */}}
{{- define "swell.onlyAdvises" -}}
{{ if and (include "swell.attached" .) (not .Values.pools.general.control) }}true{{ end }}
{{- end }}

{{/* The label that all pods of the cluster have. */}}
{{- define "swell.members" -}}
{{- with include "swell.attached" . -}}
swell.io/cluster: {{ quote . }}
{{- else -}}
app.kubernetes.io/name: {{ include "swell.name" . | quote }}
{{- end }}
{{- end }}
