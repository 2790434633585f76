spring:
  main.banner-mode: "off"
  autoconfigure.exclude: org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration,org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration,org.springframework.boot.security.autoconfigure.SecurityAutoConfiguration,org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration,org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration
server: { address: 127.0.0.1, port: 0 }
logging.level.root: warn
management.health: { rabbit.enabled: false, jms.enabled: false }
management.endpoint.health: { probes.enabled: true, show-details: always }
akka:
  remote.artery.canonical.port: 0
  coordinated-shutdown.exit-jvm: "off"
  cluster: { gossip-interval: 100ms, leader-actions-interval: 100ms, periodic-tasks-initial-delay: 10ms }
swell:
  http.port: 0
  replica-host.resources.cpu: 100
