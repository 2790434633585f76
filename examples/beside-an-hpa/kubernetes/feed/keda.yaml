# In place of the HPA, for a Deployment that KEDA scales.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: shop
spec:
  scaleTargetRef: { name: shop }
  minReplicaCount: 2
  maxReplicaCount: 10
  triggers:
    - type: cpu
      metricType: Utilization
      metadata: { containerName: shop, value: "70" }
    - type: prometheus
      metadata:
        serverAddress: http://prometheus-operated.monitoring:9090
        query: max(swell_nodes_wanted{namespace="shop", app="shop"} > 0)
        threshold: "1"
        ignoreNullValues: "false" # otherwise a missing number counts as 0
