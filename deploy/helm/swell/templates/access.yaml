{{- $release := include "swell.name" . }}
{{- $deployments := list }}
{{- range $name, $pool := .Values.pools }}
{{- $deployments = append $deployments (include "swell.deployment" (list $ $name)) }}
{{- end }}
{{- $attached := include "swell.attached" . }}
{{- $mayWrite := include "swell.onlyAdvises" . | empty }}
{{- range list (empty $attached | ternary $release "") (print $release "-controller") | compact }}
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
{{- if not $attached }}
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
  # For `swell doctor`.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [list]
{{- end }}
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
    verbs: [list{{ if $mayWrite }}, patch{{ end }}]
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [{{ join ", " $deployments }}]
    verbs: [get]
  {{- if $mayWrite }}
  - apiGroups: [apps]
    resources: [deployments/scale]
    resourceNames: [{{ join ", " $deployments }}]
    verbs: [update]
  {{- end }}
  # For `swell doctor`.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [list]
  # If one of them scales a pool, Swell does not.
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [list]
