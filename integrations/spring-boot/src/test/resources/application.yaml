spring:
  main.banner-mode: "off"
  autoconfigure.exclude: org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration,org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration,org.springframework.boot.autoconfigure.security.servlet.SecurityAutoConfiguration,org.springframework.boot.actuate.autoconfigure.security.servlet.ManagementWebSecurityAutoConfiguration
server: { address: 127.0.0.1, port: 0 }
logging.level.root: warn
management.endpoint.health: { probes.enabled: true, show-details: always }
akka:
  remote.artery.canonical.port: 0
  coordinated-shutdown.exit-jvm: "off"
  cluster: { gossip-interval: 100ms, leader-actions-interval: 100ms, periodic-tasks-initial-delay: 10ms }
swell:
  http.port: 0
  replica-host.resources.cpu: 100
