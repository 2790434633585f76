{{- $release := include "swell.name" . }}
{{- $deployments := list }}
{{- range $name, $pool := .Values.pools }}
{{- $deployments = append $deployments (print $release "-" (include "swell.component" $name)) }}
{{- end }}
{{- range list $release (print $release "-controller") }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ . }}
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
  {{- with $.Values.serviceAccountAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ . }}
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ . }}
subjects:
  - kind: ServiceAccount
    name: {{ . }}
{{- end }}
---
# Pods find each other through the API server.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $release }}
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
---
# The controllers also add and remove the pods of pools. Whoever may patch a pod can change its image, so no pod that runs
# handlers has this account.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $release }}-controller
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
rules:
  # patch sets the annotations that choose the pod to remove and protect busy ones.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, patch]
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [{{ join ", " $deployments }}]
    verbs: [get]
  - apiGroups: [apps]
    resources: [deployments/scale]
    resourceNames: [{{ join ", " $deployments }}]
    verbs: [update]
  # If one of them scales a pool, Swell does not.
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [list]
