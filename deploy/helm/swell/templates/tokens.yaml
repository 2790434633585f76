{{- if not .Values.existingSecret }}
{{- $name := include "swell.secret" . }}
{{- $known := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{- $token := dict }}
{{- range list "operator" "prometheus" "caller" }}
{{- $_ := set $token . (get $known . | b64dec | default (randAlphaNum 48)) }}
{{- end }}
# An upgrade keeps the tokens that the secret has.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels:
    {{- include "swell.labels" $ | nindent 4 }}
data:
  {{- range $key, $value := $token }}
  {{ $key }}: {{ b64enc $value }}
  {{- end }}
  tokens: {{ printf "operator helm %s\nviewer prometheus %s\n" $token.operator $token.prometheus | b64enc }}
  callers: {{ printf "caller helm %s\n" $token.caller | b64enc }}
{{- end }}
