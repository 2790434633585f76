{{- range $name, $pool := include "swell.attached" . | empty | ternary .Values.pools dict }}
{{- $component := include "swell.component" $name }}
{{- $selector := include "swell.selector" (list $ $component) }}
---
# The pods that run replicas: the pool `{{ $name }}`. Swell adds and removes them. They are not spread over machines, so that
# machines can become empty.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "swell.name" $ }}-{{ $component }}
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
    swell.io/pool: {{ quote $name }}
spec:
  # Without the key replicas, so that an update does not undo the scaling.
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels:
      {{- $selector | nindent 6 }}
  template:
    {{- include "swell.pod" (dict "root" $ "pool" $name) | nindent 4 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "swell.name" $ }}-{{ $component }}
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
spec:
  maxUnavailable: 1
  # Otherwise a pod that crashes would keep its machine from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- $selector | nindent 6 }}
{{- end }}
