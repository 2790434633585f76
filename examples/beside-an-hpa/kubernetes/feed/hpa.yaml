apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
  minReplicas: 2
  maxReplicas: 10
  metrics:
    - type: External
      external:
        metric:
          name: swell_nodes_wanted
          selector:
            matchLabels: { swell_io_cluster: shop }
        target: { type: AverageValue, averageValue: "1" }
    - type: ContainerResource # the safety net
      containerResource:
        name: cpu
        container: shop
        target: { type: Utilization, averageUtilization: 267 } # 80 % of the limit of 1, over the request of 300m
  behavior:
    scaleUp:
      tolerance: "0"
      policies: [{ type: Percent, value: 1000, periodSeconds: 15 }] # by default, pods at most double
    scaleDown:
      tolerance: "0"
      stabilizationWindowSeconds: 60 # by default 300, but Swell has waited already
