# Has KEDA add and remove pods that run replicas, in place of Swell: kubectl apply -k deploy/kubernetes/keda
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: swell
resources:
  - nodes.yaml
