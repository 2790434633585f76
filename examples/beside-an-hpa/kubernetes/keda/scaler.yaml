apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: shop
  annotations: { scaledobject.keda.sh/transfer-hpa-ownership: "true" }
spec:
  scaleTargetRef: { name: shop }
  minReplicaCount: 2
  maxReplicaCount: 10
  triggers:
    - type: metrics-api
      metadata:
        url: http://shop-advice.shop:25580/deployments/shop/wanted
        valueLocation: nodes
        targetValue: "1"
        authMode: bearer
      authenticationRef: { name: shop-advice }
    - type: cpu # the safety net
      metricType: Utilization
      metadata: { containerName: shop, value: "267" }
  advanced:
    horizontalPodAutoscalerConfig:
      name: shop # the HPA that KEDA takes over
      behavior:
        scaleUp:
          tolerance: "0"
          policies: [{ type: Percent, value: 1000, periodSeconds: 15 }] # by default, pods at most double
        scaleDown:
          tolerance: "0"
          stabilizationWindowSeconds: 60 # by default 300, but Swell has waited already
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: shop-advice
spec:
  secretTargetRef:
    - { parameter: token, name: shop-advice, key: token }
