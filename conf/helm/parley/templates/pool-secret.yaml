{{- if not .Values.poolSecret }}
{{- $name := printf "%s-pool" .Release.Name }}
{{- $stored := dig "data" "secret" "" (lookup "v1" "Secret" .Release.Namespace $name) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "parley.labels" . | nindent 4 }}
  annotations:
    # The volumes outlive the release, and a new secret would make every browser replace its push subscription.
    helm.sh/resource-policy: keep
data:
  secret: {{ $stored | default (randBytes 32 | sha256sum | b64enc) }}
{{- end }}
