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
spec: {{- $.Files.Get "files/rules.yml" | trim | nindent 2 }}
    {{- if .serviceMonitor }}
    {{- $cluster := printf "%s/%s" $.Release.Namespace (include "kontiki.name" $) }}
    - name: kontiki-release
      rules:
        # The general rule knows only clusters that had a target within the last day.
        - alert: KontikiClusterAbsent
          expr: absent_over_time(up{job="kontiki", cluster={{ quote $cluster }}}[1d])
          for: 10m
          labels: { severity: critical }
          annotations:
            summary: Prometheus finds no member of cluster {{ $cluster }}
            description: All pods are Pending or deleted, or Prometheus does not select the ServiceMonitor.
            guide: docs/guides/helm.md#missing-pods
    {{- end }}
---
{{- end }}
{{- if and .serviceMonitor $.Values.backup.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "kontiki.name" $ }}-backup
  labels: {{- include "kontiki.labels" $ | nindent 4 }}
    {{- with .labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels:
      {{- include "kontiki.selector" $ | nindent 6 }}
      app.kubernetes.io/component: backup
  endpoints:
    - port: metrics
      # Without the name and address of the pod: a replaced pod would count as a backup that has stopped.
      relabelings:
        - { targetLabel: job, replacement: kontiki-backup }
        - { targetLabel: instance, replacement: {{ $.Release.Namespace }}/{{ include "kontiki.name" $ }} }
        - { action: labeldrop, regex: pod }
---
{{- end }}
{{- if and .rules (or $.Values.backup.enabled $.Values.backup.schedule) }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "kontiki.name" $ }}-backup
  labels: {{- include "kontiki.labels" $ | nindent 4 }}
    {{- with .labels }}{{ toYaml . | nindent 4 }}{{ end }}
{{- if $.Values.backup.enabled }}
spec: {{- $.Files.Get "files/backup-rules.yml" | nindent 2 }}
{{- else }}
{{- $job := printf "{namespace=%q, cronjob=\"%s-backup\"}" $.Release.Namespace (include "kontiki.name" $) }}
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
            summary: The backup of {{ $.Release.Namespace }}/{{ include "kontiki.name" $ }} is not written
            description: The log of the last job has the reason.
            guide: docs/guides/back-up-and-restore.md#know-when-it-stops
        - alert: KontikiBackupJobAbsent
          expr: absent(kube_cronjob_created{{ $job }})
          for: 30m
          labels: { severity: warning }
          annotations:
            summary: The backup job of {{ $.Release.Namespace }}/{{ include "kontiki.name" $ }} has no metrics
            description: The CronJob was deleted, or Prometheus does not scrape kube-state-metrics.
            guide: docs/guides/back-up-and-restore.md#know-when-it-stops
{{- end }}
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
