{{- if and .Values.tls (not .Values.existingSecret) (not .Values.existingTlsSecret) }}
{{- $name := include "swell.tlsSecret" . }}
{{- $data := (lookup "v1" "Secret" .Release.Namespace $name).data }}
{{- if not $data }}
{{- $authority := genCA (print $name "-authority") 3650 }}
{{- $node := genSignedCert "swell" nil (list "swell") 3650 $authority }}
{{- $data = dict "ca.crt" (b64enc $authority.Cert) "tls.crt" (b64enc $node.Cert) "tls.key" (b64enc $node.Key) }}
{{- end }}
# An upgrade keeps the certificates that the secret has. Argo CD and `helm template` cannot read it, and make new ones at each run.
# Those would split the running pods, so the secret refuses a change. It also stays when existingSecret takes it out of the release.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false
immutable: true
type: kubernetes.io/tls
data:
  {{- toYaml $data | nindent 2 }}
{{- end }}
