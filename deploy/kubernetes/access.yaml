# Pods find each other through the API server.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: swell
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: swell
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: swell
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: swell
subjects:
  - kind: ServiceAccount
    name: swell
---
# The controllers also add and remove the pods of swell-node. Whoever may patch a pod can change its image, so no pod that runs
# handlers has this account.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: swell-controller
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: swell-controller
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
  # If one of them scales swell-node, Swell does not.
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: swell-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: swell-controller
subjects:
  - kind: ServiceAccount
    name: swell-controller
