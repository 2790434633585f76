# docs/start/on-kubernetes.md#kubernetes-in-production explains these values; values.schema.json refuses others.

# Any image whose program starts Swell and has swell-kubernetes, such as registry.example/shop:1.4. Required.
image: ""
imagePullPolicy: IfNotPresent
imagePullSecrets: []

# Replace those of the image. For the image of `swell node`: args: [node, --config, /etc/swell/application.conf]
command: []
args: []

# HOCON with full paths, such as deployments and further keys of pools. It takes precedence over these values and over the image.
config: ""

# The longest that a request or job takes. Drains, the timeout of calls and the pods' grace period follow from it.
# With null the image's own swell.longest-job holds, and the grace period suits its default of 20 seconds.
longestJobSeconds: null

# How long a pod that is told to end waits for its replicas, and its callers, to have another pod. A new pod should start within it.
replacementSeconds: 120

# Replaces the grace period that follows from the two values above.
terminationGracePeriodSeconds: null

# A container whose Swell has not started after this time is restarted.
startupSeconds: 120

# The Service RELEASE-http, which selects the pods of the pool `general`.
service:
  # Swell's HTTP port for callers, as port 80. It needs a token, and swell-http in the image.
  swellHttp: true
  # The port of the application's own server, such as 8080; the Service has it under the same number.
  applicationPort: null
  # As in any Service.
  type: ClusterIP
  annotations: {}
  loadBalancerClass: ""
  loadBalancerSourceRanges: []
  externalTrafficPolicy: ""

# Pools of pods that run replicas. Swell sets the number of pods. Add pools under other names, such as one with GPUs.
pools:
  general:
    # What each pod requests; half a CPU is 0.5 or 500m. The heap gets up to 70 % of the memory.
    cpu: 2
    memoryMiB: 2048
    minNodes: 1
    maxNodes: 10
    # Further amounts that a pod offers to replicas, such as gpu: 1.
    offers: {}
    # Added to the container's resources, such as limits: { nvidia.com/gpu: 1 }. They must agree with cpu and memoryMiB.
    resources: {}
    # To size a Deployment of your own, name it in existingDeployment. The chart then creates only the controllers, and `image` is Swell's.
    # Swell only advises until you also set control: true. See docs/integrate/beside-an-hpa.md.

# The pods of which one runs the controller. They run the same image, and no replicas.
controllers:
  # 1, 3 or 5. Without a controller only scaling stops; with 3, another pod takes over within seconds.
  replicas: 1
  # Add limits.cpu if a ResourceQuota demands it.
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 512Mi }
  # For the volume on which each keeps targets and overrides; null for the cluster's default.
  storageClass: null

# For all pods. A pool and `controllers` take the same keys, and add to these.
env: []
javaOptions: ""
podAnnotations: {}
podLabels: {}

# For all pods. A pool and `controllers` take the same keys, and replace these.
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
# A constraint without a labelSelector counts the pods of its own pool, or the controllers.
topologySpreadConstraints: []

# For all pods.
envFrom: []
volumes: []
volumeMounts: []
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile: { type: RuntimeDefault }
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }

# Of both service accounts, such as for the role of a cloud.
serviceAccountAnnotations: {}

# A secret with the token files `tokens` and `callers`. With null, the chart creates RELEASE-tokens with random tokens.
# With a name, the chart creates no secret at all, as Argo CD and `helm template` need: then create RELEASE-tls too.
existingSecret: null

# A secret with ca.crt, tls.crt and tls.key for TLS between pods, in place of RELEASE-tls, which the chart creates for ten years.
existingTlsSecret: null

# To do without TLS between pods, set false, and swell.cluster.private-network = true in `config`. Stop all pods for the change.
tls: true

networkPolicy:
  enabled: true
  # The sources that may reach the ports of RELEASE-http, such as [{ ipBlock: { cidr: 10.0.0.0/16 } }].
  # Empty admits all pods, and all sources if service.type is LoadBalancer or NodePort.
  callers: []
  # Its pods may reach the management port.
  monitoringNamespace: monitoring
  # For Istio's ambient mode: admits its tunnel and its probes, and adds an AuthorizationPolicy for the cluster's ports.
  ambientMesh: false

# Lets the controllers change nothing of a pod but four annotations. With null, it is on if they may patch pods and Kubernetes
# is 1.30 or newer. Installing it needs the right to create objects outside namespaces.
admissionPolicy: null

# For all objects and pods.
commonLabels: {}

# Replaces RELEASE in the names of all objects. Changing it creates a new cluster.
fullnameOverride: ""
