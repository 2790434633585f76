{{- $release := .Release.Name }}
{{- $service := .Values.service -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $release }}
  labels:
    app.kubernetes.io/name: {{ $release }}
spec:
  # Selects the controllers' pods: each answers for the whole cluster.
  clusterIP: None
  selector:
    {{- include "swell.selector" (list . "controller") | nindent 4 }}
  ports:
    - { name: management, port: 25580, targetPort: management }
{{- if or $service.swellHttp $service.applicationPort }}
---
# For callers. Each pod serves all deployments, wherever their replicas run.
apiVersion: v1
kind: Service
metadata:
  name: {{ $release }}-http
  labels:
    app.kubernetes.io/name: {{ $release }}
spec:
  selector:
    {{- include "swell.selector" (list . "node") | nindent 4 }}
  ports:
    {{- if $service.swellHttp }}
    - { name: http, port: 80, targetPort: http }
    {{- end }}
    {{- with $service.applicationPort }}
    - { name: http-app, port: {{ . }}, targetPort: http-app }
    {{- end }}
{{- if .Values.networkPolicy.enabled }}
---
# Pods of all namespaces may call.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $release }}-http
spec:
  podSelector:
    matchLabels:
      {{- include "swell.selector" (list . "node") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {}
      ports:
        {{- if $service.swellHttp }}
        - { port: http }
        {{- end }}
        {{- if $service.applicationPort }}
        - { port: http-app }
        {{- end }}
{{- end }}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
# The cluster's ports give full control of it, so only pods with the label app.kubernetes.io/part-of: {{ $release }} in this namespace
# may connect: its own, and those of services that call deployments. The port 25520 of such a service needs a policy of its own.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $release }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ $release }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: {{ $release }}
      ports:
        - { port: cluster }
        - { port: bootstrap }
    # Metrics, and overrides with a token.
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: {{ .Values.networkPolicy.monitoringNamespace }}
      ports:
        - { port: management }
{{- end }}
