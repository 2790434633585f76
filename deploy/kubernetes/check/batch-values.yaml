# For batch.js. Three such pods and the controller fit on a machine with two CPUs. All scaling settings but the goal are defaults.
image: registry.example/batch:1
service: { swellHttp: false }
pools:
  general: { cpu: 0.5, memoryMiB: 512, maxNodes: 3, resources: { limits: { cpu: 0.5 } } }
config: |
  swell.deployments.workers.autoscaling.slo.wait = 500ms
