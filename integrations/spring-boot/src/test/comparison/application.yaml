server:
  address: 127.0.0.1
  port: 0
  compression.enabled: true
  tomcat.threads: { max: 8, min-spare: 2 }
management.endpoint.health: { probes.enabled: true, show-components: always }
management.endpoints.web.exposure.include: health,metrics
swell:
  spring.web.deployment: shop
  deployments.shop:
    max-ongoing-requests: 4
    autoscaling: { max-replicas: 10, slo.wait: 500ms }
