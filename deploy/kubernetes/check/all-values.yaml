# Sets every value of the chart, so that all that it can render is checked.
image: registry.example/shop:1.4
imagePullPolicy: Always
imagePullSecrets: [{ name: registry }]
command: [/opt/swell/swell]
args: [node, --config, /etc/swell/application.conf]
config: |
  swell.deployments.transcribe { handler = "com.example.Transcribe", resources.gpu = 1 }
longestJobSeconds: 900
replacementSeconds: 300
terminationGracePeriodSeconds: 2000000
startupSeconds: 300

service:
  type: LoadBalancer
  loadBalancerSourceRanges: [203.0.113.0/24]

  swellHttp: false
  applicationPort: 8080
  annotations: { example.com/scheme: internal }
  loadBalancerClass: example.com/balancer
  externalTrafficPolicy: Local

pools:
  general: { cpu: 0.5, memoryMiB: 1024, minNodes: 2, maxNodes: 20 }
  gpu:
    cpu: 4
    memoryMiB: 16384
    maxNodes: 3
    offers: { gpu: 1 }
    resources: { limits: { nvidia.com/gpu: 1 } }
    tolerations: [{ key: nvidia.com/gpu, operator: Exists }]

controllers:
  priorityClassName: important
  topologySpreadConstraints:
    - { maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule }

  replicas: 5
  storageClass: fast
  env: [{ name: SPRING_PROFILES_ACTIVE, value: controller }]
  nodeSelector: { karpenter.sh/capacity-type: on-demand }
env: [{ name: SWELL_LOG_LEVEL, value: INFO }]
envFrom: [{ secretRef: { name: database } }]
javaOptions: -XX:+ExitOnOutOfMemoryError

podAnnotations:
  traffic.sidecar.istio.io/excludeInboundPorts: "25520,8558"
  traffic.sidecar.istio.io/excludeOutboundPorts: "25520,8558"

podLabels: { team: shop }
volumes: [{ name: models, emptyDir: {} }]
volumeMounts: [{ name: models, mountPath: /models }]
serviceAccountAnnotations: { example.com/role: shop }
existingTlsSecret: shop-certificates
tls: true
admissionPolicy: true
commonLabels: { cost-centre: "42" }
fullnameOverride: store
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/arch, operator: In, values: [arm64] }] }]

networkPolicy:
  callers: [{ namespaceSelector: {} }, { ipBlock: { cidr: 10.0.0.0/16 } }]

podSecurityContext: { runAsUser: null, runAsGroup: null, fsGroup: null }
