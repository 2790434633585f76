{{- $isUseful := and (include "swell.onlyAdvises" . | empty) (semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version) }}
{{- if kindIs "bool" .Values.admissionPolicy | ternary .Values.admissionPolicy $isUseful }}
{{- $name := print (include "swell.name" .) "." .Release.Namespace }}
# A Role that allows patching pods allows changing any image in the namespace. This leaves the controllers only their annotations.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "swell.labels" . | nindent 4 }}
spec:
  matchConstraints:
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods] }
  matchConditions:
    - name: by-a-controller
      expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ include "swell.name" . }}-controller'
  variables:
    - { name: before, expression: "oldObject.metadata.?annotations.orValue({})" }
    - { name: after, expression: "object.metadata.?annotations.orValue({})" }
    - name: allowed
      expression: "['controller.kubernetes.io/pod-deletion-cost', 'swell.io/former-deletion-cost', 'karpenter.sh/do-not-disrupt', 'cluster-autoscaler.kubernetes.io/safe-to-evict']"
  validations:
    {{- range $label, $value := include "swell.members" . | fromYaml }}
    - message: Swell may change only the pods of its cluster
      expression: oldObject.metadata.?labels[?'{{ $label }}'].orValue('') == '{{ $value }}'
    {{- end }}
    - message: Swell may change only the annotations for a pod's deletion and eviction
      expression: >-
        object.spec == oldObject.spec
        && object.metadata.?labels == oldObject.metadata.?labels
        && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
        && object.metadata.?finalizers == oldObject.metadata.?finalizers
        && variables.before.all(key, key in variables.allowed || key in variables.after)
        && variables.after.all(key, key in variables.allowed || (key in variables.before && variables.before[key] == variables.after[key]))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "swell.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
