swell:
  http.enabled: true
  deployments.word-count:
    http: true
    autoscaling: { max-replicas: 10, slo.wait: 500ms }
