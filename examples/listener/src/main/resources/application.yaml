swell:
  management.enabled: true   # the live page and commands, on 127.0.0.1:25580
  longest-job: 5m            # the time for running jobs at SIGTERM
  deployments.invoices.autoscaling:
    min-replicas: 0
    max-replicas: 20
    slo.wait: 2m             # 99 % of the jobs begin within two minutes
