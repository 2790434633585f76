# The pods that run replicas: the pool `general` of application.conf. Swell adds and removes them. They are not spread over
# machines, so that machines can become empty.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: swell-node
spec:
  # Without the key replicas, so that applying this file does not undo the scaling.
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels:
      app.kubernetes.io/name: swell
      app.kubernetes.io/component: node
  template:
    metadata:
      labels:
        app.kubernetes.io/name: swell
        app.kubernetes.io/component: node
        app.kubernetes.io/part-of: swell
      annotations:
        # Otherwise cluster-autoscaler removes no machine that has this pod, because of its emptyDir.
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      serviceAccountName: swell
      # Replicas are replaced on other pods and finish their requests: docs/restarts.md.
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: swell
          image: swell
          args: [node, --config, /etc/swell/application.conf, --role, handle, --role, replica]
          env:
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - name: SERVE_HTTP
              value: "true"
            - name: SWELL_POOL
              value: general
            - name: SWELL_NODE_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            # Otherwise Java would count all processors of the machine, and the node would offer them to replicas.
            - name: CPUS
              valueFrom: { resourceFieldRef: { resource: requests.cpu } }
            - name: SWELL_JAVA_OPTS
              value: -XX:ActiveProcessorCount=$(CPUS) -XX:MaxRAMPercentage=70
          ports:
            - { name: cluster, containerPort: 25520 }
            - { name: bootstrap, containerPort: 8558 }
            - { name: management, containerPort: 25580 }
            - { name: http, containerPort: 8000 }
          # Kubernetes sends new connections to a pod for a moment after it has begun to end.
          lifecycle:
            preStop:
              exec: { command: [sleep, "5"] }
          startupProbe:
            httpGet: { path: /alive, port: management }
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /alive, port: management }
            timeoutSeconds: 5
            failureThreshold: 6
          # An empty pod fails this probe before it is removed.
          readinessProbe:
            httpGet: { path: /ready, port: management }
            periodSeconds: 2
            timeoutSeconds: 5
          # Lets `swell status` quote why a pod has crashed.
          terminationMessagePolicy: FallbackToLogsOnError
          # The pool's resources in application.conf must not be more than this.
          resources:
            requests: { cpu: "2", memory: 2Gi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /etc/swell/application.conf, subPath: application.conf }
            - { name: tokens, mountPath: /etc/swell/tokens }
            - { name: tls, mountPath: /etc/swell/tls }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: config
          configMap: { name: swell }
        - name: tokens
          secret: { secretName: swell-tokens, defaultMode: 0440 }
        - name: tls
          secret: { secretName: swell-tls, defaultMode: 0440, optional: true }
        - name: tmp
          emptyDir: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: swell-node
spec:
  maxUnavailable: 1
  # Otherwise a pod that crashes would keep its machine from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: swell
      app.kubernetes.io/component: node
