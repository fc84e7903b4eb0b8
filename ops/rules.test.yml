# For `promtool test rules`. Each test has one cluster in which alerts fire, `bad`, and one in which none does, `good`.
rule_files: [rules.yml]
evaluation_interval: 1m

tests:
  - name: all targets vanish for longer than a restart takes
    interval: 1m
    input_series:
      - { series: 'up{job="kontiki", cluster="bad", instance="b1"}', values: 1+0x5 stale }
      - { series: 'up{job="kontiki", cluster="good", instance="g1"}', values: 1+0x14 stale 1+0x10 }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiClusterAbsent", cluster="bad"}', value: 1 }
  - name: a target vanishes although its member was not removed
    interval: 1m
    input_series:
      - { series: 'up{job="kontiki", cluster="bad", instance="b1"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="bad", instance="b2"}', values: 1+0x5 stale }
      - series: 'etcd_network_known_peers{job="kontiki", cluster="bad", instance="b1", Remote="1"}'
        values: 1+0x30
      - series: 'etcd_network_known_peers{job="kontiki", cluster="bad", instance="b1", Remote="2"}'
        values: 1+0x30
      - { series: 'up{job="kontiki", cluster="good", instance="g1"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="good", instance="g2"}', values: 1+0x5 stale }
      - series: 'etcd_network_known_peers{job="kontiki", cluster="good", instance="g1", Remote="1"}'
        values: 1+0x30
      - series: 'etcd_network_known_peers{job="kontiki", cluster="good", instance="g1", Remote="2"}'
        values: 1+0x5 0+0x25
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiMemberAbsent", cluster="bad"}', value: 1 }
  - name: half of the members is no majority
    interval: 1m
    input_series:
      - { series: 'up{job="kontiki", cluster="bad", instance="b1"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="bad", instance="b2"}', values: 0+0x30 }
      - { series: 'up{job="kontiki", cluster="good", instance="g1"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="good", instance="g2"}', values: 1+0x30 }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiMemberDown", cluster="bad"}', value: 1 }
          - { labels: '{alertname="KontikiNoQuorum", cluster="bad"}', value: 1 }
  - name: read replicas neither make a majority nor prevent one
    interval: 1m
    input_series:
      - { series: 'up{job="kontiki", cluster="bad", instance="b1"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="bad", instance="b2"}', values: 0+0x30 }
      - { series: 'up{job="kontiki", cluster="bad", instance="b3"}', values: 1+0x30 }
      - { series: 'etcd_server_is_learner{job="kontiki", cluster="bad", instance="b3"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="good", instance="g1"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="good", instance="g2"}', values: 1+0x2 0+0x28 }
      - { series: 'etcd_server_is_learner{job="kontiki", cluster="good", instance="g2"}', values: 1+0x2 stale }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", alertname="KontikiNoQuorum"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiNoQuorum", cluster="bad"}', value: 1 }
  - name: a cluster with a leader has a quorum, whichever targets are down
    interval: 1m
    input_series:
      - { series: 'up{job="kontiki", cluster="bad", instance="b1"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="bad", instance="b2"}', values: 0+0x30 }
      - { series: 'etcd_server_is_leader{job="kontiki", cluster="bad", instance="b1"}', values: 1+0x2 0+0x28 }
      - { series: 'up{job="kontiki", cluster="good", instance="g1"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="good", instance="g2"}', values: 0+0x30 }
      - { series: 'etcd_server_is_leader{job="kontiki", cluster="good", instance="g1"}', values: 1+0x30 }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", alertname="KontikiNoQuorum"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiNoQuorum", cluster="bad"}', value: 1 }
  - name: a member is down for longer than a restart takes
    interval: 1m
    input_series:
      - { series: 'up{job="kontiki", cluster="bad", instance="b1"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="bad", instance="b2"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="bad", instance="b3"}', values: 1+0x10 0+0x20 }
      - { series: 'up{job="kontiki", cluster="good", instance="g1"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="good", instance="g2"}', values: 1+0x30 }
      - { series: 'up{job="kontiki", cluster="good", instance="g3"}', values: 1+0x13 0 1+0x20 }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiMemberDown", cluster="bad"}', value: 1 }
  - name: a member knows no leader
    interval: 1m
    input_series:
      - { series: 'etcd_server_has_leader{job="kontiki", cluster="bad", instance="bad1"}', values: 1+0x10 0+0x20 }
      - { series: 'etcd_server_has_leader{job="kontiki", cluster="good", instance="good1"}', values: 1+0x30 }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiNoLeader", cluster="bad"}', value: 1 }
  - name: leaders do not last
    interval: 1m
    input_series:
      - {
          series: 'etcd_server_leader_changes_seen_total{job="kontiki", cluster="bad", instance="bad1"}',
          values: 1+1x30,
        }
      - {
          series: 'etcd_server_leader_changes_seen_total{job="kontiki", cluster="good", instance="good1"}',
          values: 1+0x10 2+0x20,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiLeaderChanges", cluster="bad"}', value: 1 }
  - name: members run without a connection
    interval: 1m
    input_series:
      - { series: 'up{job="kontiki", cluster="bad", instance="bad1"}', values: 1+0x30 }
      - {
          series: 'etcd_network_active_peers{job="kontiki", cluster="bad", instance="bad1", Local="1", Remote="2"}',
          values: 0+0x30,
        }
      - { series: 'up{job="kontiki", cluster="good", instance="good1"}', values: 1+0x30 }
      - {
          series: 'etcd_network_active_peers{job="kontiki", cluster="good", instance="good1", Local="1", Remote="2"}',
          values: 1+0x30,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiPeerDisconnected", cluster="bad"}', value: 1 }
  - name: a member does not apply what the cluster commits
    interval: 1m
    input_series:
      - {
          series: 'etcd_server_proposals_committed_total{job="kontiki", cluster="bad", instance="bad1"}',
          values: 10000+1000x30,
        }
      - {
          series: 'etcd_server_proposals_applied_total{job="kontiki", cluster="bad", instance="bad1"}',
          values: 10000+0x30,
        }
      - {
          series: 'etcd_server_proposals_committed_total{job="kontiki", cluster="good", instance="good1"}',
          values: 10000+1000x30,
        }
      - {
          series: 'etcd_server_proposals_applied_total{job="kontiki", cluster="good", instance="good1"}',
          values: 9990+1000x30,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiMemberBehind", cluster="bad"}', value: 1 }
  - name: the alarm CORRUPT is raised
    interval: 1m
    input_series:
      - {
          series: 'etcd_debugging_server_alarms{job="kontiki", cluster="bad", instance="bad1", alarm_type="CORRUPT"}',
          values: 0+0x10 1+0x20,
        }
      - {
          series: 'etcd_debugging_server_alarms{job="kontiki", cluster="good", instance="good1", alarm_type="CORRUPT"}',
          values: 1+0x10 0+0x20,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiCorrupt", cluster="bad"}', value: 1 }
  - name: a peer has another cluster identity
    interval: 1m
    input_series:
      - series: 'kontiki_server_identity_conflict_keys{job="kontiki", cluster="bad", instance="bad1", peer_url="http://m3:2380", side="remote"}'
        values: 70+0x20
      - series: 'kontiki_server_identity_conflict_keys{job="kontiki", cluster="bad", instance="bad1", peer_url="http://m3:2380", side="local"}'
        values: 5+0x20
      - series: 'kontiki_server_identity_conflicts{job="kontiki", cluster="bad", instance="bad1"}'
        values: 1+0x20
      - series: 'kontiki_server_identity_conflicts{job="kontiki", cluster="good", instance="good1"}'
        values: 0+0x20
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiIdentityConflict", cluster="bad"}', value: 1 }
    alert_rule_test:
      - alertname: KontikiIdentityConflict
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: critical, job: kontiki, cluster: bad, instance: bad1 }
            exp_annotations:
              summary: Member bad1 and a peer belong to different clusters
              description: >-
                One side was created again or restored without the other. The server at http://m3:2380 has 70 keys.
                This member has 5. Either side may have the data that you need.
              guide: docs/troubleshooting.md#members-hold-different-data
  - name: a member stays in trouble
    interval: 1m
    input_series:
      - {
          series: 'kontiki_server_trouble{job="kontiki", cluster="bad", instance="bad1", kind="low_space"}',
          values: 0+0x10 1+0x20,
        }
      - {
          series: 'kontiki_server_trouble{job="kontiki", cluster="good", instance="good1", kind="disk_stall"}',
          values: 0+0x14 1 0+0x15,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiMemberInTrouble", cluster="bad"}', value: 1 }
  - name: the alarm NOSPACE is raised
    interval: 1m
    input_series:
      - {
          series: 'etcd_debugging_server_alarms{job="kontiki", cluster="bad", instance="bad1", alarm_type="NOSPACE"}',
          values: 0+0x10 1+0x20,
        }
      - {
          series: 'etcd_debugging_server_alarms{job="kontiki", cluster="good", instance="good1", alarm_type="NOSPACE"}',
          values: 1+0x10 0+0x20,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiNoSpace", cluster="bad"}', value: 1 }
  - name: a database is near its quota, one has none
    interval: 1m
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{job="kontiki", cluster="bad", instance="bad1"}', values: 90+0x30 }
      - { series: 'etcd_server_quota_backend_bytes{job="kontiki", cluster="bad", instance="bad1"}', values: 100+0x30 }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{job="kontiki", cluster="good", instance="good1"}', values: 90+0x30 }
      - { series: 'etcd_server_quota_backend_bytes{job="kontiki", cluster="good", instance="good1"}', values: 0+0x30 }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiQuotaNearlyUsed", cluster="bad"}', value: 1 }
  - name: data grows by a hundredth of its quota each quarter of an hour
    interval: 1m
    input_series:
      - {
          series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="kontiki", cluster="bad", instance="bad1"}',
          values: 0+1x240,
        }
      - { series: 'etcd_server_quota_backend_bytes{job="kontiki", cluster="bad", instance="bad1"}', values: 1000+0x240 }
      - {
          series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="kontiki", cluster="good", instance="good1"}',
          values: 500+0x240,
        }
      - {
          series: 'etcd_server_quota_backend_bytes{job="kontiki", cluster="good", instance="good1"}',
          values: 1000+0x240,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 4h
        exp_samples:
          - { labels: '{alertname="KontikiQuotaUsedTomorrow", cluster="bad"}', value: 1 }
  - name: an fsync takes longer than a heartbeat interval
    interval: 1m
    input_series:
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kontiki", cluster="bad", instance="bad1", le="0.128"}',
          values: 0+0x30,
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kontiki", cluster="bad", instance="bad1", le="0.256"}',
          values: 0+60x30,
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kontiki", cluster="bad", instance="bad1", le="+Inf"}',
          values: 0+60x30,
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kontiki", cluster="good", instance="good1", le="0.008"}',
          values: 0+60x30,
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kontiki", cluster="good", instance="good1", le="+Inf"}',
          values: 0+60x30,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="KontikiSlowDisk", cluster="bad"}', value: 1 }
  - name: the event loop is late
    interval: 1m
    input_series:
      - { series: 'nodejs_eventloop_lag_p99_seconds{job="kontiki", cluster="bad", instance="bad1"}', values: 0.3+0x30 }
      - {
          series: 'nodejs_eventloop_lag_p99_seconds{job="kontiki", cluster="good", instance="good1"}',
          values: 0.01+0x30,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiBusy", cluster="bad"}', value: 1 }
  - name: requests fail because of the cluster, or because of the client
    interval: 1m
    input_series:
      - {
          series: 'grpc_server_handled_total{job="kontiki", cluster="bad", instance="bad1", grpc_type="unary", grpc_code="OK"}',
          values: 0+90x30,
        }
      - {
          series: 'grpc_server_handled_total{job="kontiki", cluster="bad", instance="bad1", grpc_type="unary", grpc_code="Unavailable"}',
          values: 0+10x30,
        }
      - {
          series: 'grpc_server_handled_total{job="kontiki", cluster="good", instance="good1", grpc_type="unary", grpc_code="OK"}',
          values: 0+90x30,
        }
      - {
          series: 'grpc_server_handled_total{job="kontiki", cluster="good", instance="good1", grpc_type="unary", grpc_code="InvalidArgument"}',
          values: 0+10x30,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiRequestsFail", cluster="bad"}', value: 1 }
  - name: connections use up the file descriptors
    interval: 1m
    input_series:
      - { series: 'process_open_fds{job="kontiki", cluster="bad", instance="bad1"}', values: 900+0x30 }
      - { series: 'process_max_fds{job="kontiki", cluster="bad", instance="bad1"}', values: 1000+0x30 }
      - { series: 'process_open_fds{job="kontiki", cluster="good", instance="good1"}', values: 90+0x30 }
      - { series: 'process_max_fds{job="kontiki", cluster="good", instance="good1"}', values: 1000+0x30 }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiFileDescriptors", cluster="bad"}', value: 1 }
  - name: a member refuses requests for lack of memory, or did so long ago
    interval: 1m
    input_series:
      - {
          series: 'kontiki_server_memory_refusals_total{job="kontiki", cluster="bad", instance="bad1"}',
          values: 0+3x30,
        }
      - {
          series: 'kontiki_server_memory_refusals_total{job="kontiki", cluster="good", instance="good1"}',
          values: 7+0x30,
        }
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiMemoryRefusals", cluster="bad"}', value: 1 }
  - name: certificate files stay invalid
    interval: 1m
    input_series:
      - series: 'kontiki_server_certificate_files_invalid{job="kontiki", cluster="bad", instance="b1", side="peer"}'
        values: 1+0x30
      # Between the copies of a key and of its certificate.
      - series: 'kontiki_server_certificate_files_invalid{job="kontiki", cluster="good", instance="g1", side="peer"}'
        values: 0+0x13 1 1 0+0x14
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiCertificateFilesInvalid", cluster="bad"}', value: 1 }
  - name: a certificate ends soon, for its lifetime
    interval: 1m
    input_series:
      # 20 of 365 days are left.
      - series: 'kontiki_server_certificate_start_timestamp_seconds{job="kontiki", cluster="bad", instance="b1"}'
        values: -29808000+0x30
      - series: 'kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki", cluster="bad", instance="b1"}'
        values: 1728000+0x30
      # It has expired.
      - series: 'kontiki_server_certificate_start_timestamp_seconds{job="kontiki", cluster="bad", instance="b2"}'
        values: -31536000+0x30
      - series: 'kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki", cluster="bad", instance="b2"}'
        values: -86400+0x30
      # 40 of 365 days, and 8 of 24 hours.
      - series: 'kontiki_server_certificate_start_timestamp_seconds{job="kontiki", cluster="good", instance="g1"}'
        values: -28080000+0x30
      - series: 'kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki", cluster="good", instance="g1"}'
        values: 3456000+0x30
      - series: 'kontiki_server_certificate_start_timestamp_seconds{job="kontiki", cluster="good", instance="g2"}'
        values: -57600+0x30
      - series: 'kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki", cluster="good", instance="g2"}'
        values: 28800+0x30
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiCertificateExpiresSoon", cluster="bad"}', value: 2 }
          - { labels: '{alertname="KontikiCertificateExpiring", cluster="bad"}', value: 1 }
  - name: a CA ends within 180 days
    interval: 1m
    input_series:
      # 179 of 3650 days are left.
      - series: 'kontiki_server_certificate_start_timestamp_seconds{job="kontiki", cluster="bad", kind="ca"}'
        values: -299894400+0x30
      - series: 'kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki", cluster="bad", kind="ca"}'
        values: 15465600+0x30
      # 181 of 3650 days.
      - series: 'kontiki_server_certificate_start_timestamp_seconds{job="kontiki", cluster="good", kind="ca"}'
        values: -299721600+0x30
      - series: 'kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki", cluster="good", kind="ca"}'
        values: 15638400+0x30
      # 120 of 365 days.
      - series: 'kontiki_server_certificate_start_timestamp_seconds{job="kontiki", cluster="good", kind="intermediate"}'
        values: -21168000+0x30
      - series: 'kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki", cluster="good", kind="intermediate"}'
        values: 10368000+0x30
      # It ends with the CA, which has the alert.
      - series: 'kontiki_server_certificate_start_timestamp_seconds{job="kontiki", cluster="good", kind="certificate"}'
        values: -299894400+0x30
      - series: 'kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki", cluster="good", kind="certificate"}'
        values: 15465600+0x30
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiCertificateExpiresSoon", cluster="bad"}', value: 1 }
  - name: the certificate of a connected client ends soon
    interval: 1m
    input_series:
      # 20 of 365 days are left.
      - series: 'kontiki_server_client_certificate_start_timestamp_seconds{job="kontiki", cluster="bad", name="shop"}'
        values: -29808000+0x30
      - series: 'kontiki_server_client_certificate_expiry_timestamp_seconds{job="kontiki", cluster="bad", name="shop"}'
        values: 1728000+0x30
      # 40 of 365 days.
      - series: 'kontiki_server_client_certificate_start_timestamp_seconds{job="kontiki", cluster="good"}'
        values: -28080000+0x30
      - series: 'kontiki_server_client_certificate_expiry_timestamp_seconds{job="kontiki", cluster="good"}'
        values: 3456000+0x30
      # The connection has outlived a certificate for a day.
      - series: 'kontiki_server_client_certificate_start_timestamp_seconds{job="kontiki", cluster="good", name="rotating"}'
        values: -172800+0x30
      - series: 'kontiki_server_client_certificate_expiry_timestamp_seconds{job="kontiki", cluster="good", name="rotating"}'
        values: -86400+0x30
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiClientCertificateExpiresSoon", cluster="bad"}', value: 1 }

  - name: a prefix is near its quota
    interval: 1m
    input_series:
      - series: 'kontiki_prefix_quota_highest_usage_ratio{job="kontiki", cluster="bad", instance="b1"}'
        values: 0.9+0x30
      - series: 'kontiki_prefix_quota_highest_usage_ratio{job="kontiki", cluster="bad", instance="b2"}'
        values: 0.9+0x30
      - series: 'kontiki_prefix_quota_highest_usage_ratio{job="kontiki", cluster="good", instance="g1"}'
        values: 0.7+0x30
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="KontikiPrefixQuotaNearlyFull", cluster="bad"}', value: 1 }
