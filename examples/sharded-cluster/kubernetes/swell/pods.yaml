apiVersion: apps/v1
kind: Deployment
metadata:
  name: carts
spec:
  replicas: null # or each release would undo the scaling
  template:
    spec:
      terminationGracePeriodSeconds: 150
      containers:
        - name: carts
          env:
            - { name: JAVA_TOOL_OPTIONS, value: -Dconfig.resource=with-swell.conf }
            - { name: SWELL_POOL, value: carts }
            - name: SWELL_NODE_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
