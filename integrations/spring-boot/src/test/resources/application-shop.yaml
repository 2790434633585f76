swell:
  spring.web.deployment: shop
  deployments.shop.autoscaling: { max-replicas: 10, slo.wait: 500ms }
