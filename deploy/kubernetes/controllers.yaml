# Rendered from deploy/helm/swell by `npm run render` in check/.
# One at a time, so that a majority of three or five always runs. A single pod may be evicted too.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: swell-controller
  labels:
    app.kubernetes.io/name: swell
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: swell
      app.kubernetes.io/component: controller
---
# One of these pods runs the controller. They run no replicas, so they need not be scaled. A StatefulSet, since each keeps
# targets and overrides on its own disk.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: swell-controller
  labels:
    app.kubernetes.io/name: swell
spec:
  replicas: 1
  serviceName: swell
  # Start together, so that a pod that cannot start holds up no other.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: swell
      app.kubernetes.io/component: controller
  template:
    metadata:
      labels:
        app.kubernetes.io/component: controller
        app.kubernetes.io/name: swell
        app.kubernetes.io/part-of: swell
      annotations:
        # Otherwise cluster-autoscaler removes no machine that has this pod, because of its emptyDir.
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "tmp"
    spec:
      serviceAccountName: swell-controller
      terminationGracePeriodSeconds: 120
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: controller
                  app.kubernetes.io/name: swell
              topologyKey: kubernetes.io/hostname
            weight: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: controller
            app.kubernetes.io/name: swell
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      containers:
        - name: swell
          image: "swell"
          imagePullPolicy: IfNotPresent
          args: ["node","--config","/etc/swell/application.conf"]
          env:
            - { name: SWELL_PLATFORM_CONFIG, value: /etc/swell/platform.conf }
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - { name: POD_ROLE, value: controller }
            - { name: SERVE_HTTP, value: "false" }
            - { name: SERVE_CALLERS, value: "false" }
            - name: JAVA_TOOL_OPTIONS
              value: "-XX:ActiveProcessorCount=2 -XX:MaxRAMPercentage=60 -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError"
          ports:
            - { name: cluster, containerPort: 25520 }
            - { name: bootstrap, containerPort: 8558 }
            - { name: management, containerPort: 25580 }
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
              memory: 512Mi
            requests:
              cpu: 250m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - { name: state, mountPath: /var/lib/swell }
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
  volumeClaimTemplates:
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
