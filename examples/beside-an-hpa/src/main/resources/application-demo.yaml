# One JVM on this machine, with the live page.
server: { address: 127.0.0.1, tomcat.accesslog.enabled: false }
logging.level.root: warn
swell:
  management.enabled: true
  deployments.shop.autoscaling.min-replicas: 1
