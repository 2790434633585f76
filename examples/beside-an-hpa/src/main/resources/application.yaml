management.endpoints.web.exposure.include: health,prometheus
server.tomcat.accesslog: { enabled: true, directory: /tmp/logs, rotate: false }

swell:
  spring.web.deployment: shop
  deployments.shop.autoscaling: { min-replicas: 2, max-replicas: 10, slo.wait: 500ms }
