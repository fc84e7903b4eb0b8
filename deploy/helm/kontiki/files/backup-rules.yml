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
      - alert: KontikiBackupFailing
        expr: increase(kontiki_backup_failures_total[30m]) > 0
        for: 2h
        labels: { severity: warning }
        annotations:
          summary: The backup of {{ $labels.instance }} keeps failing in part
          description: Full snapshots or pruning can fail while changes are still recorded. Its log has the reason.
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
      - alert: KontikiBackupNewHistory
        expr: time() - kontiki_backup_new_history_timestamp_seconds < 86400 and kontiki_backup_new_history_timestamp_seconds > 0
        labels: { severity: critical }
        annotations:
          summary: The cluster that {{ $labels.instance }} backs up was restored or replaced
          description: If nobody has restored it, it has lost its data. Restore the earlier chain before it is pruned.
          guide: docs/guides/back-up-and-restore.md#know-when-it-stops
      - alert: KontikiBackupGap
        expr: time() - kontiki_backup_last_gap_timestamp_seconds < 3600 and kontiki_backup_last_gap_timestamp_seconds > 0
        labels: { severity: warning }
        annotations:
          summary: Some changes are not in the backup of {{ $labels.instance }}
          description: The cluster has compacted them before they were recorded. Run the backup as a service.
          guide: docs/guides/back-up-and-restore.md#know-when-it-stops
      - alert: KontikiBackupDamaged
        expr: kontiki_backup_damaged_files > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Files in the backup of {{ $labels.instance }} are damaged or missing
          description: Run `kontikictl backup verify` to see which points are lost, and look for what has changed the files.
          guide: docs/guides/back-up-and-restore.md#know-when-it-stops
