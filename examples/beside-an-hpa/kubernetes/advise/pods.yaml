apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  template:
    metadata:
      labels: { swell.io/cluster: shop }
    spec:
      containers:
        - name: shop
          env:
            - { name: SWELL_KUBERNETES_PODS, value: swell.io/cluster=shop }
            - { name: SWELL_MANAGEMENT_ENABLED, value: "true" } # status and page, on the pod's loopback address
