# The application as it was before Swell.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [carts.yaml]
