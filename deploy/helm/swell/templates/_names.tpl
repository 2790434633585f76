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

{{/* Selects the pods of one component: list ROOT COMPONENT. */}}
{{- define "swell.selector" -}}
app.kubernetes.io/name: {{ include "swell.name" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "swell.labels" -}}
{{ merge (dict "app.kubernetes.io/name" (include "swell.name" .)) (.Values.commonLabels | default dict) | toYaml }}
{{- end }}
