# Rendered from deploy/helm/swell by `npm run render` in check/.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: swell-node
  labels:
    app.kubernetes.io/name: swell
spec:
  maxUnavailable: 1
  # Otherwise a pod that crashes would keep its machine from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: swell
      app.kubernetes.io/component: node
---
# The pods that run replicas: the pool `general`. Swell adds and removes them. They are not spread over machines, so that
# machines can become empty.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: swell-node
  labels:
    app.kubernetes.io/name: swell
    swell.io/pool: "general"
spec:
  # Without the key replicas, so that an update does not undo the scaling.
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels:
      app.kubernetes.io/name: swell
      app.kubernetes.io/component: node
  template:
    metadata:
      labels:
        app.kubernetes.io/component: node
        app.kubernetes.io/name: swell
        app.kubernetes.io/part-of: swell
      annotations:
        # Otherwise cluster-autoscaler removes no machine that has this pod, because of its emptyDir.
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "tmp"
    spec:
      serviceAccountName: swell
      # An upper limit: a pod ends as soon as its jobs have. Swell warns if this is too short for swell.longest-job.
      terminationGracePeriodSeconds: 3750
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: swell
          image: "swell"
          imagePullPolicy: IfNotPresent
          args: ["node","--config","/etc/swell/application.conf"]
          env:
            - { name: SWELL_PLATFORM_CONFIG, value: /etc/swell/platform.conf }
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - { name: POD_ROLE, value: replica }
            - { name: SERVE_HTTP, value: "true" }
            - { name: SERVE_CALLERS, value: "true" }
            - { name: SWELL_POOL, value: "general" }
            - name: SWELL_NODE_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            # What the pod offers to replicas: as much as it requests, and as its pool declares.
            - { name: POD_CPU, value: "2" }
            - name: JAVA_TOOL_OPTIONS
              value: "-XX:ActiveProcessorCount=2 -XX:MaxRAMPercentage=70 -XX:+UseG1GC -XX:+ExitOnOutOfMemoryError"
          ports:
            - { name: cluster, containerPort: 25520 }
            - { name: bootstrap, containerPort: 8558 }
            - { name: management, containerPort: 25580 }
            - { name: http, containerPort: 8000 }
          startupProbe:
            httpGet: { path: /alive, port: management }
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /alive, port: management }
            timeoutSeconds: 5
            failureThreshold: 6
          # An empty pod of a pool fails this probe before it is removed.
          readinessProbe:
            httpGet: { path: /ready, port: management }
            periodSeconds: 2
            timeoutSeconds: 5
          # Lets `swell status` quote why a pod has crashed.
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            limits:
              memory: 2048Mi
            requests:
              cpu: "2"
              memory: 2048Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - { name: config, mountPath: /etc/swell/platform.conf, subPath: platform.conf }
            - { name: config, mountPath: /etc/swell/application.conf, subPath: application.conf }
            - { name: tokens, mountPath: /etc/swell/tokens }
            - { name: tls, mountPath: /etc/swell/tls }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: config
          configMap: { name: swell }
        - name: tokens
          secret:
            secretName: swell-tokens
            defaultMode: 0440
        - name: tls
          secret: { secretName: swell-tls, defaultMode: 0440 }
        - name: tmp
          emptyDir: {}
