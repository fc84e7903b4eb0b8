{{- with .Values.monitoring }}
{{- if .serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "kontiki.name" $ }}
  labels: {{- include "kontiki.labels" $ | nindent 4 }}
    {{- with .labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels:
      {{- include "kontiki.selector" $ | nindent 6 }}
      app.kubernetes.io/component: members
  endpoints:
    - port: metrics
      # The labels by which the alert rules and the dashboard find the metrics.
      relabelings:
        - { targetLabel: job, replacement: kontiki }
        - { targetLabel: cluster, replacement: {{ $.Release.Namespace }}/{{ include "kontiki.name" $ }} }
        - { targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name] }
---
{{- end }}
{{- if .rules }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "kontiki.name" $ }}
  labels: {{- include "kontiki.labels" $ | nindent 4 }}
    {{- with .labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec: {{- $.Files.Get "files/rules.yml" | nindent 2 }}
---
{{- end }}
{{- if and .rules $.Values.backup.schedule }}
{{- $job := printf "{namespace=%q, cronjob=\"%s-backup\"}" $.Release.Namespace (include "kontiki.name" $) }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "kontiki.name" $ }}-backup
  labels: {{- include "kontiki.labels" $ | nindent 4 }}
    {{- with .labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  groups:
    - name: kontiki-backup-job
      rules:
        - alert: KontikiBackupJobFails
          expr: |
            time() - (kube_cronjob_status_last_successful_time{{ $job }} or kube_cronjob_created{{ $job }})
              > {{ int $.Values.backup.alertAfterSeconds }}
          labels: { severity: critical }
          annotations:
            summary: The backup of {{ $.Release.Namespace }}/{{ include "kontiki.name" $ }} is not written, or is damaged
            description: The log of the last job has the reason, in the container run or verify.
            guide: docs/guides/back-up-and-restore.md#know-when-it-stops
---
{{- end }}
{{- if .dashboard }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kontiki.name" $ }}-dashboard
  labels: {{- include "kontiki.labels" $ | nindent 4 }}
    grafana_dashboard: "1"
    {{- with .labels }}{{ toYaml . | nindent 4 }}{{ end }}
data:
  kontiki.json: {{ $.Files.Get "files/dashboard.json" | quote }}
{{- end }}
{{- end }}
