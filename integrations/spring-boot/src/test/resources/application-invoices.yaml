swell:
  longest-job: 5m   # the time for running jobs at SIGTERM
  deployments.invoices.autoscaling:
    min-replicas: 0
    max-replicas: 20
    slo.wait: 2m
