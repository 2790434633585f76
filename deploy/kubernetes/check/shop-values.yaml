image: registry.example/shop:1
longestJobSeconds: 60
service: { applicationPort: 8080, swellHttp: false }
pools:
  general: { cpu: 1, memoryMiB: 1024, minNodes: 2, maxNodes: 10 }
