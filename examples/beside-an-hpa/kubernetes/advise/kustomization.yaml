# Step 2: the pods form a cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../measure, access.yaml, network.yaml]
patches:
  - path: pods.yaml
