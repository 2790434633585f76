# The way back from any step: the HPA, and pods without Swell.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../measure]
patches:
  - path: pods.yaml
