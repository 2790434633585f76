apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  template:
    metadata:
      labels: { swell.io/cluster: shop }
    spec:
      securityContext: { fsGroup: 10001 }
      containers:
        - name: shop
          env:
            - { name: SWELL_KUBERNETES_PODS, value: swell.io/cluster=shop }
            - { name: SWELL_MANAGEMENT_ENABLED, value: "true" } # status and page, on the pod's loopback address
          volumeMounts:
            - { name: swell-tls, mountPath: /etc/swell/tls, readOnly: true }
      volumes:
        - { name: swell-tls, secret: { secretName: shop-tls, defaultMode: 288 } } # 0440
