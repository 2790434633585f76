apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: shop
          env:
            - { name: SWELL_POOL, value: general }
            - name: SWELL_NODE_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
