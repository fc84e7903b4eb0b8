# promtool test rules backup-rules.test.yml
rule_files: [backup-rules.yml]
evaluation_interval: 1m
tests:
  - name: one backup stands still, one has ended, one works
    interval: 1m
    input_series:
      - { series: 'kontiki_backup_newest_point_timestamp_seconds{instance="stuck"}', values: 0+0x60 }
      - { series: 'kontiki_backup_newest_point_timestamp_seconds{instance="ended"}', values: 0+60x5 }
      - { series: 'kontiki_backup_newest_point_timestamp_seconds{instance="good"}', values: 0+60x60 }
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - { labels: '{alertname="KontikiBackupOld", instance="stuck"}', value: 1 }
          - { labels: '{alertname="KontikiBackupAbsent", instance="ended"}', value: 1 }
  - name: no backup has ever reported
    interval: 1m
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples:
          - { labels: '{alertname="KontikiBackupAbsent"}', value: 1 }
  - name: a new history, a gap and damage
    interval: 1m
    input_series:
      - { series: 'kontiki_backup_new_history_timestamp_seconds{instance="emptied"}', values: 0+0x4 300+0x20 }
      - { series: 'kontiki_backup_new_history_timestamp_seconds{instance="good"}', values: 0+0x25 }
      - { series: 'kontiki_backup_last_gap_timestamp_seconds{instance="cron"}', values: 0+0x4 300+0x20 }
      - { series: 'kontiki_backup_last_gap_timestamp_seconds{instance="good"}', values: 0+0x25 }
      - { series: 'kontiki_backup_damaged_files{instance="rotten"}', values: 1+0x25 }
      - { series: 'kontiki_backup_damaged_files{instance="good"}', values: 0+0x25 }
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="KontikiBackupNewHistory", instance="emptied"}', value: 1 }
          - { labels: '{alertname="KontikiBackupGap", instance="cron"}', value: 1 }
          - { labels: '{alertname="KontikiBackupDamaged", instance="rotten"}', value: 1 }
  - name: full snapshots keep failing, and a member was away once
    interval: 1m
    input_series:
      - { series: 'kontiki_backup_failures_total{instance="refused"}', values: 0+12x150 }
      - { series: 'kontiki_backup_failures_total{instance="good"}', values: 0+0x10 3+0x140 }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="KontikiBackupFailing", alertstate="firing"})
        eval_time: 140m
        exp_samples:
          - { labels: '{instance="refused"}', value: 1 }
