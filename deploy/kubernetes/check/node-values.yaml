# The example of docs/start/on-kubernetes.md#kubernetes-in-production.
image: registry.example/swell:0.13.0-SNAPSHOT
args: [node, --config, /etc/swell/application.conf]
longestJobSeconds: 300
config: |
  swell.deployments.sample {
    handler = "io.swell.node.demo.DemoHandler"
    http = true
    max-ongoing-requests = auto
    autoscaling { max-replicas = 20, slo.wait = 500ms }
  }
