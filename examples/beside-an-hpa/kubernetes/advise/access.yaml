apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: shop-discovery
rules:
  - { apiGroups: [""], resources: [pods], verbs: [list] }
  - { apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [list] } # for swell doctor
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: shop-discovery
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: shop-discovery }
subjects:
  - { kind: ServiceAccount, name: shop }
