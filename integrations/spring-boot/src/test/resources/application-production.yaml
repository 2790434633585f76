akka:
  remote.artery.canonical.port: 25520
  cluster.seed-nodes: [akka://shop@127.0.0.1:25521]
swell:
  http: { enabled: true, port: 8000 }
  deployments.greeter.http: true
