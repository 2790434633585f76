apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  template:
    spec:
      containers:
        - name: shop
          env:
            - { name: SWELL_MANAGEMENT_HOST, value: 0.0.0.0 }
            - { name: SWELL_MANAGEMENT_TOKENFILE, value: /etc/swell/tokens/tokens }
          volumeMounts:
            - { name: swell-tokens, mountPath: /etc/swell/tokens, readOnly: true }
      volumes:
        - { name: swell-tokens, secret: { secretName: shop-advice, defaultMode: 288 } } # 0440: Swell refuses a file that others can read
