apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: swell
  # The Helm chart kube-prometheus-stack scrapes only what has the name of its release in this label.
  labels: { release: kube-prometheus-stack }
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: swell
  podMetricsEndpoints:
    - port: management
      path: /metrics
      interval: 15s
      authorization:
        credentials: { name: swell-tokens, key: prometheus }
