# Rendered from deploy/helm/swell by `npm run render` in check/.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: swell
  labels:
    app.kubernetes.io/name: swell
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: swell-controller
  labels:
    app.kubernetes.io/name: swell
---
# Pods find each other through the API server.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: swell
  labels:
    app.kubernetes.io/name: swell
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  # For `swell doctor`.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [list]
---
# The controllers also add and remove the pods of pools. Whoever may patch a pod can change its image, so no pod that runs
# handlers has this account.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: swell-controller
  labels:
    app.kubernetes.io/name: swell
rules:
  # patch sets the annotations that choose the pod to remove and protect busy ones.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, patch]
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [swell-node]
    verbs: [get]
  - apiGroups: [apps]
    resources: [deployments/scale]
    resourceNames: [swell-node]
    verbs: [update]
  # For `swell doctor`.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [list]
  # If one of them scales a pool, Swell does not.
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: swell
  labels:
    app.kubernetes.io/name: swell
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: swell
subjects:
  - kind: ServiceAccount
    name: swell
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: swell-controller
  labels:
    app.kubernetes.io/name: swell
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: swell-controller
subjects:
  - kind: ServiceAccount
    name: swell-controller
