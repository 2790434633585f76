image: registry.example/reports:1
longestJobSeconds: 360
service: { applicationPort: 8080, swellHttp: false }
pools:
  general: { cpu: 1, memoryMiB: 1024, minNodes: 1, maxNodes: 4 }
