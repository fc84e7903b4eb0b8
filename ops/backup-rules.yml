# Alerts for `kontikictl backup run`, with --listen-metrics or --metrics-file. Add this file to `rule_files`.
groups:
  - name: kontiki-backup
    rules:
      # For runs by cron the limit must be longer than two of their intervals.
      - alert: KontikiBackupOld
        expr: time() - kontiki_backup_newest_point_timestamp_seconds > 1800
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: The newest point that {{ $labels.instance }} can restore is {{ $value | humanizeDuration }} old
          description: The backup cannot reach the cluster or its storage, or cron does not start it. Its log has the reason.
          guide: docs/guides/back-up-and-restore.md#know-when-it-stops
      - alert: KontikiBackupAbsent
        expr: |
          absent(kontiki_backup_newest_point_timestamp_seconds)
            or (present_over_time(kontiki_backup_newest_point_timestamp_seconds[1d])
              unless kontiki_backup_newest_point_timestamp_seconds)
        for: 30m
        labels: { severity: critical }
        annotations:
          summary: A backup reports no metrics
          description: Its process has ended, or Prometheus does not reach it.
          guide: docs/guides/back-up-and-restore.md#know-when-it-stops
