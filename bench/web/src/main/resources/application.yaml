spring:
  main.banner-mode: "off"
  datasource.username: shop
  jpa: { hibernate.ddl-auto: update, open-in-view: false }
management.endpoints.web.exposure.include: health,metrics

swell:
  spring.web.deployment: shop
  deployments.shop.autoscaling: { max-replicas: 3, slo.wait: 500ms }
