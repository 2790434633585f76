apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: swell-node
spec:
  scaleTargetRef:
    name: swell-node
  # As min-nodes and max-nodes of the pool in application.conf. The metric includes the pool's spare room.
  minReplicaCount: 1
  maxReplicaCount: 10
  triggers:
    - type: prometheus
      metadata:
        serverAddress: http://prometheus-operated.monitoring:9090
        # A controller without the pool in its configuration has no label pool.
        query: max(swell_nodes_wanted{namespace="swell", pool=~"general|"})
        threshold: "1"
        # During a fail-over of the controller the metric is missing, which must not count as 0 pods.
        ignoreNullValues: "false"
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown:
          stabilizationWindowSeconds: 600
          # A removed pod may take two minutes to end.
          policies:
            - { type: Pods, value: 1, periodSeconds: 120 }
