# Step 1: the application's own files, which do not mention Swell.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [shop.yaml, hpa.yaml]
