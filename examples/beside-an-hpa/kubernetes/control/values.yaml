image: registry.example/swell:0.13.0-SNAPSHOT
existingTlsSecret: shop-tls
pools:
  general: { existingDeployment: shop, minNodes: 2, maxNodes: 10 }
config: |
  swell.deployments.shop { server = true, autoscaling { min-replicas = 2, max-replicas = 10, slo.wait = 500ms } }
