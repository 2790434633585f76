# A Swell cluster: kubectl apply -k deploy/kubernetes. What to prepare and to change: docs/start/on-kubernetes.md#kubernetes-in-production.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: swell
resources:
  - namespace.yaml
  - access.yaml
  - admission.yaml # needs Kubernetes 1.30, and the right to create objects outside namespaces
  - controllers.yaml
  - nodes.yaml
  - network.yaml
# Its name changes with its content, so that the pods are replaced one after another.
configMapGenerator:
  - name: swell
    files:
      - application.conf
      - platform.conf
images:
  - name: swell
    newName: registry.example/swell
    newTag: 0.13.0-SNAPSHOT
# The admission policy names the controllers' account with its namespace.
replacements:
  - source: { kind: ServiceAccount, name: swell-controller, fieldPath: metadata.namespace }
    targets:
      - select: { kind: ValidatingAdmissionPolicy }
        fieldPaths: [spec.matchConditions.0.expression]
        options: { delimiter: ":", index: 2 }
