swell.deployments.reports:
  max-ongoing-requests: auto
  autoscaling: { max-replicas: 3, slo.wait: 500ms }
