swell.deployments.reports:
  max-ongoing-requests: 4   # with auto, a few calls would never need a second pod
  autoscaling:
    policy: ongoing-requests
    target-ongoing-requests: 3
    max-replicas: 3
    downscale-delay: 1m
    share-when-quiet: false   # reserve a CPU for each replica, as if it computed
