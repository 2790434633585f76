# What Swell adds.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../before, rights.yaml]
patches:
  - path: pods.yaml
