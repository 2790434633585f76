spring:
  autoconfigure.exclude: org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration
  jpa: { open-in-view: false, hibernate.ddl-auto: create }
  mvc.problemdetails.enabled: true
  web: { locale: en, error.include-message: always }
logging.level.io.swell.spring: info
akka.cluster.failure-detector.acceptable-heartbeat-pause: 1h
swell:
  handle.request-timeout: 2m
