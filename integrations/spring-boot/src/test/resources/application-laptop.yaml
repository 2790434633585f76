swell:
  node-pools.local: { provider: processes, resources.cpu: 2, max-nodes: 2 }
