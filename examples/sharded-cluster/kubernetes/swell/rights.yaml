apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: carts-swell
rules:
  - { apiGroups: [""], resources: [pods], verbs: [list, patch] }
  - { apiGroups: [apps], resources: [deployments], resourceNames: [carts], verbs: [get] }
  - { apiGroups: [apps], resources: [deployments/scale], resourceNames: [carts], verbs: [update] }
  - { apiGroups: [autoscaling], resources: [horizontalpodautoscalers], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: carts-swell
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: carts-swell }
subjects:
  - { kind: ServiceAccount, name: carts }
