apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      serviceAccountName: shop
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      initContainers:
        - name: access-log
          image: busybox:1.37
          restartPolicy: Always # a sidecar
          command: [sh, -c, "trap exit TERM; tail -F /tmp/logs/access_log.log & wait"]
          resources:
            requests: { cpu: 10m, memory: 8Mi }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      containers:
        - name: shop
          image: registry.example/shop:1
          ports:
            - { name: http, containerPort: 8080 }
          resources:
            requests: { cpu: 300m, memory: 768Mi }
            limits: { cpu: "1", memory: 768Mi }
          startupProbe:
            httpGet: { path: /actuator/health/liveness, port: http }
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /actuator/health/liveness, port: http }
            timeoutSeconds: 10
            failureThreshold: 12
          readinessProbe:
            httpGet: { path: /actuator/health/readiness, port: http }
            periodSeconds: 2
            timeoutSeconds: 30
          lifecycle:
            preStop:
              exec: { command: [sleep, "5"] }
          securityContext: { readOnlyRootFilesystem: true }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tmp, emptyDir: {} }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: { app: shop }
  ports:
    - { port: 80, targetPort: http }
