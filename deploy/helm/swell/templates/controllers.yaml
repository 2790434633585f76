{{- $selector := include "swell.selector" (list . "controller") -}}
# One of these pods runs the controller. They run no replicas, so they need not be scaled. A StatefulSet, since each keeps
# targets and overrides on its own disk.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "swell.name" . }}-controller
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
spec:
  replicas: {{ .Values.controllers.replicas }}
  serviceName: {{ include "swell.name" . }}
  # Start together, so that a pod that cannot start holds up no other.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- $selector | nindent 6 }}
  template:
    {{- include "swell.pod" (dict "root" . "pool" "") | nindent 4 }}
  volumeClaimTemplates:
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.controllers.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: 1Gi } }
---
# One at a time, so that a majority of three or five always runs. A single pod may be evicted too.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "swell.name" . }}-controller
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- $selector | nindent 6 }}
