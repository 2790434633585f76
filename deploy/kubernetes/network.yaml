# Rendered from deploy/helm/swell by `npm run render` in check/.
# The sources that may call. A selector admits only pods; a load balancer needs an ipBlock, or a rule without `from`.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: swell-http
  labels:
    app.kubernetes.io/name: swell
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: swell
      app.kubernetes.io/component: node
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: http }
      from:
        - namespaceSelector: {}
---
# The cluster's ports give full control of it, so only pods with the label app.kubernetes.io/part-of: swell in this namespace
# may connect: its own, and those of services that call deployments. The port 25520 of such a service needs a policy of its own.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: swell
  labels:
    app.kubernetes.io/name: swell
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: swell
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: swell
      ports:
        - { port: cluster }
        - { port: bootstrap }
    # Metrics, and overrides with a token.
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: "monitoring"
      ports:
        - { port: management }
---
apiVersion: v1
kind: Service
metadata:
  name: swell
  labels:
    app.kubernetes.io/name: swell
spec:
  # Selects the controllers' pods: each answers for the whole cluster.
  clusterIP: None
  selector:
    app.kubernetes.io/name: swell
    app.kubernetes.io/component: controller
  ports:
    - { name: management, port: 25580, targetPort: management }
---
# For callers. Each pod serves all deployments, wherever their replicas run.
apiVersion: v1
kind: Service
metadata:
  name: swell-http
  labels:
    app.kubernetes.io/name: swell
spec:
  type: "ClusterIP"
  selector:
    app.kubernetes.io/name: swell
    app.kubernetes.io/component: node
  ports:
    - { name: http, port: 80, targetPort: http }
