apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-cluster
spec:
  podSelector:
    matchLabels: { app: shop, swell.io/cluster: shop }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { swell.io/cluster: shop }
      ports: [{ port: 8558 }, { port: 25520 }]
    # Keeps all other ports open. Leave this rule out if a policy of yours selects these pods already.
    - ports:
        - { port: 8080 } # the application's ports, for network plugins that ignore endPort
        - { port: 1, endPort: 8557 }
        - { port: 8559, endPort: 25519 }
        - { port: 25521, endPort: 65535 }
        - { protocol: UDP }
