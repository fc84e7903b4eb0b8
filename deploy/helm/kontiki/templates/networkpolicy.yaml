{{- if (.Values.networkPolicy).enabled }}
{{- $policy := .Values.networkPolicy }}
# Ingress only: the addresses of the API server and of DNS, which the members need, differ between clusters.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kontiki.name" . }}
  labels: {{- include "kontiki.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "kontiki.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 2379 }, { port: 2380 }]
      from:
        - podSelector:
            matchLabels: {{- include "kontiki.selector" . | nindent 14 }}
    - ports: [{ port: 2379 }]
      {{- with $policy.clients }}
      from:
        - podSelector:
            matchLabels: {{- include "kontiki.backupSelector" $ | nindent 14 }}
        {{- toYaml . | nindent 8 }}
      {{- end }}
    - ports: [{ port: 2381 }]
      {{- with $policy.metrics }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
