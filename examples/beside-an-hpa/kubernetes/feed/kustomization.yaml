# Step 3: the HPA also follows Swell's number.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../advise]
patches:
  - { path: metric.yaml, target: { kind: HorizontalPodAutoscaler } }
