swell:
  http.enabled: true
  deployments.word-count:
    http: true
    max-ongoing-requests: auto
    autoscaling: { max-replicas: 10, slo.wait: 500ms }

  deployments.counter.autoscaling: { max-replicas: 4, slo.wait: 1m }

spring:
  datasource: { url: "jdbc:postgresql://localhost/words", username: words }
  sql.init.mode: always
  mvc.problemdetails.enabled: true
  # Without SPRING_SECURITY_USER_PASSWORD, the log names a random one.
  security.user: { name: ann, roles: EDITOR }

management.endpoint.health: { probes.enabled: true, show-details: when-authorized }
