# Step 4: the pods are the pool of the chart's controller. Applying this does not delete an HPA that exists.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../advise]
patches:
  - path: pods.yaml
  - patch: |
      $patch: delete
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: shop }
