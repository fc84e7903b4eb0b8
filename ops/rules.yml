# Recording and alert rules for the job `kontiki` of prometheus.yml. docs/guides/monitoring.md describes them.
groups:
  - name: kontiki-recording
    rules:
      # Bytes of the database, as a share of the size at which writes are rejected. No value without a quota.
      - record: instance:kontiki_database_quota:ratio
        expr: |
          etcd_mvcc_db_total_size_in_bytes{job="kontiki"}
            / (etcd_server_quota_backend_bytes{job="kontiki"} > 0)
      - record: instance:kontiki_fsync_seconds:p99_5m
        expr: |
          histogram_quantile(0.99,
            sum by (cluster, instance, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="kontiki"}[5m])))
      # Errors whose cause is in the cluster and not in the request.
      - record: cluster:kontiki_failed_requests:ratio_rate5m
        expr: |
          sum by (cluster) (rate(grpc_server_handled_total{job="kontiki", grpc_type="unary",
            grpc_code=~"Unknown|DeadlineExceeded|ResourceExhausted|Internal|Unavailable|DataLoss"}[5m]))
            / sum by (cluster) (rate(grpc_server_handled_total{job="kontiki", grpc_type="unary"}[5m]))
      # Committed entries that a member has not applied yet.
      - record: instance:kontiki_unapplied_entries:max
        expr: |
          max by (cluster) (etcd_server_proposals_committed_total{job="kontiki"})
            - on (cluster) group_right () etcd_server_proposals_applied_total{job="kontiki"}
      # Learners and read replicas do not vote. A member that is down keeps its last role for a day.
      - record: instance:kontiki_voter:up
        expr: |
          up{job="kontiki"}
            and (last_over_time(etcd_server_is_learner{job="kontiki"}[1d]) or 0 * up{job="kontiki"}) == 0
      # Service discovery drops a pod that is Pending or deleted, so `up` ends instead of becoming 0. A cluster that has
      # lost all its targets has the value 0 for a day.
      - record: cluster:kontiki_targets:count
        expr: |
          count by (cluster) (up{job="kontiki"})
            or 0 * group by (cluster) (present_over_time(up{job="kontiki"}[1d]))

  - name: kontiki-alerts
    rules:
      - alert: KontikiClusterAbsent
        expr: cluster:kontiki_targets:count == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Prometheus finds no member of cluster {{ $labels.cluster }}
          description: All pods are Pending or deleted. If the cluster was removed on purpose, silence this alert for a day.
          guide: docs/guides/monitoring.md#missing-members
      - alert: KontikiMemberAbsent
        # A member counts itself among its known peers.
        expr: |
          min by (cluster) (sum by (cluster, instance) (etcd_network_known_peers{job="kontiki"}))
            - count by (cluster) (up{job="kontiki"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Prometheus does not find {{ $value }} of the members of cluster {{ $labels.cluster }}
          description: Their pods are Pending or deleted, or they are missing from the list of targets.
          guide: docs/guides/monitoring.md#missing-members
      - alert: KontikiNoQuorum
        # A leader steps down when it has no quorum, so it disproves what the targets suggest.
        expr: |
          sum by (cluster) (instance:kontiki_voter:up) <= count by (cluster) (instance:kontiki_voter:up) / 2
            and max by (cluster) (etcd_server_is_leader{job="kontiki"} or 0 * up{job="kontiki"}) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Cluster {{ $labels.cluster }} has no majority of its voters
          description: Only {{ $value }} voters respond. Writes and linearizable reads fail until a majority runs.
          guide: docs/guides/lose-the-quorum.md
      - alert: KontikiMemberDown
        expr: up{job="kontiki"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: Member {{ $labels.instance }} does not respond
          description: The others continue, but tolerate one failure less.
          guide: docs/guides/lose-a-member.md
      - alert: KontikiNoLeader
        expr: etcd_server_has_leader{job="kontiki"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Member {{ $labels.instance }} knows no leader
          description: It runs, but its clients can neither write nor read linearizably.
          guide: docs/guides/monitoring.md#no-leader-no-connection
      - alert: KontikiLeaderChanges
        expr: max by (cluster) (increase(etcd_server_leader_changes_seen_total{job="kontiki"}[15m])) > 3
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} had {{ $value | humanize }} leaders in 15 minutes
          description: Each change interrupts writes. Usual causes are slow disks, a busy CPU and an unreliable network.
          guide: docs/guides/monitoring.md#slow-or-unstable
      - alert: KontikiPeerDisconnected
        expr: |
          min by (cluster, instance) (etcd_network_active_peers{job="kontiki"}) == 0
            and on (cluster) min by (cluster) (up{job="kontiki"}) == 1
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: Member {{ $labels.instance }} has no connection to another member
          description: All members that Prometheus finds run. Look for blocked ports and expired certificates; the log of the member has the reason.
          guide: docs/guides/monitoring.md#no-leader-no-connection
      - alert: KontikiMemberBehind
        expr: instance:kontiki_unapplied_entries:max > 5000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Member {{ $labels.instance }} is {{ $value | humanize }} entries behind
          description: Its serializable reads are old, and it does not help if another member fails.
          guide: docs/guides/monitoring.md#slow-or-unstable
      - alert: KontikiCorrupt
        expr: max by (cluster) (etcd_debugging_server_alarms{job="kontiki", alarm_type="CORRUPT"}) == 1
        labels: { severity: critical }
        annotations:
          summary: The members of cluster {{ $labels.cluster }} have different data
          description: All writes are rejected until the damaged members are rebuilt.
          guide: docs/guides/damaged-member.md
      - alert: KontikiIdentityConflict
        expr: kontiki_server_identity_conflicts{job="kontiki"} > 0
        labels: { severity: critical }
        annotations:
          summary: Member {{ $labels.instance }} and a peer belong to different clusters
          description: >-
            One side was created again or restored without the other.
            {{ range printf "kontiki_server_identity_conflict_keys{instance=%q, side='remote'}" $labels.instance | query }}The
            server at {{ .Labels.peer_url }} has {{ .Value }} keys. {{ end }}This member has
            {{ with printf "kontiki_server_identity_conflict_keys{instance=%q, side='local'}" $labels.instance | query }}{{ . | first | value }}{{ end }}.
            Either side may have the data that you need.
          guide: docs/troubleshooting.md#members-hold-different-data
      - alert: KontikiNoSpace
        expr: max by (cluster) (etcd_debugging_server_alarms{job="kontiki", alarm_type="NOSPACE"}) == 1
        labels: { severity: critical }
        annotations:
          summary: The database of cluster {{ $labels.cluster }} has reached its quota
          description: Writes are rejected until space is freed and the alarm is disarmed.
          guide: docs/guides/disk-full.md
      - alert: KontikiMemberInTrouble
        expr: kontiki_server_trouble{job="kontiki"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Member {{ $labels.instance }} reports {{ $labels.kind }}
          description: A healthy majority goes on writing, but tolerates one failure less. The log of the member has the reason.
          guide: docs/guides/monitoring.md#a-member-in-trouble
      - alert: KontikiQuotaNearlyUsed
        expr: instance:kontiki_database_quota:ratio > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The database of {{ $labels.instance }} has {{ $value | humanizePercentage }} of its quota
          description: At 100 % writes are rejected in the whole cluster.
          guide: docs/guides/monitoring.md#the-quota-will-be-reached
      - alert: KontikiQuotaUsedTomorrow
        expr: |
          predict_linear(etcd_mvcc_db_total_size_in_use_in_bytes{job="kontiki"}[6h], 86400)
            > (etcd_server_quota_backend_bytes{job="kontiki"} > 0)
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The data of {{ $labels.instance }} will exceed its quota within a day
          description: The data itself grows, so defragmentation does not help. Compact, delete keys or raise the quota.
          guide: docs/guides/monitoring.md#the-quota-will-be-reached
      - alert: KontikiPrefixQuotaNearlyFull
        expr: max by (cluster) (kontiki_prefix_quota_highest_usage_ratio{job="kontiki"}) >= 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A prefix uses {{ $value | humanizePercentage }} of its quota
          description: Find it with "kontikictl quota list". Delete some of its keys, or raise its quota.
          guide: docs/reference/quotas.md#a-prefix-is-full
      - alert: KontikiMemoryRefusals
        expr: increase(kontiki_server_memory_refusals_total{job="kontiki"}[5m]) > 0
        labels: { severity: warning }
        annotations:
          summary: Member {{ $labels.instance }} refuses requests for lack of memory
          description: Delete keys and compact to a revision after the deletes, or give all members more memory.
          guide: docs/reference/overload.md#memory
      - alert: KontikiSlowDisk
        # As long as a heartbeat interval: elections are near.
        expr: instance:kontiki_fsync_seconds:p99_5m > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: An fsync of {{ $labels.instance }} takes up to {{ $value | humanizeDuration }}
          description: Every write waits for it.
          guide: docs/guides/monitoring.md#slow-or-unstable
      - alert: KontikiBusy
        expr: nodejs_eventloop_lag_p99_seconds{job="kontiki"} > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Requests to {{ $labels.instance }} wait {{ $value | humanizeDuration }} for the CPU
          description: The event loop is late by a heartbeat interval. The process needs a free CPU or fewer requests.
          guide: docs/guides/monitoring.md#slow-or-unstable
      - alert: KontikiRequestsFail
        expr: cluster:kontiki_failed_requests:ratio_rate5m > 0.01
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to cluster {{ $labels.cluster }} fail"
          description: The cause is in the cluster. The other alerts and the panel of failed requests narrow it down.
          guide: docs/guides/monitoring.md#slow-or-unstable
      - alert: KontikiFileDescriptors
        expr: process_open_fds{job="kontiki"} / process_max_fds{job="kontiki"} > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Member {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors
          description: It closes new connections at the limit. Raise LimitNOFILE or find the clients that open so many.
          guide: docs/guides/monitoring.md#too-many-open-files
      - alert: KontikiCertificateFilesInvalid
        expr: max without (side) (kontiki_server_certificate_files_invalid{job="kontiki"}) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The certificate files of {{ $labels.instance }} are invalid
          description: It runs with the previous ones, and cannot start again. Its log names the file.
          guide: docs/guides/tls.md#renew-certificates
      # A certificate that lives for hours or weeks is renewed later in its life than these days would allow.
      - alert: KontikiCertificateExpiresSoon
        expr: |
          kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki"} - time() < 30 * 86400
            < (kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki"}
              - kontiki_server_certificate_start_timestamp_seconds{job="kontiki"}) / 4
          or kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki", kind=~"ca|intermediate"} - time() < 180 * 86400
            < (kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki"}
              - kontiki_server_certificate_start_timestamp_seconds{job="kontiki"}) / 4
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The {{ $labels.kind }} {{ $labels.name }} of {{ $labels.instance }} has {{ $value | humanizeDuration }} left
          description: Renew it. `kontikictl cert check` prints the command.
          guide: docs/guides/tls.md#renew-certificates
      - alert: KontikiCertificateExpiring
        expr: |
          kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki"} - time() < 7 * 86400
            < (kontiki_server_certificate_expiry_timestamp_seconds{job="kontiki"}
              - kontiki_server_certificate_start_timestamp_seconds{job="kontiki"}) / 10
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The {{ $labels.kind }} {{ $labels.name }} of {{ $labels.instance }} has {{ $value | humanizeDuration }} left
          description: From its end on, every new connection that needs it fails.
          guide: docs/guides/expired-certificates.md
      # A connection keeps its first certificate, so clients that rotate short-lived ones are left out.
      - alert: KontikiClientCertificateExpiresSoon
        expr: |
          kontiki_server_client_certificate_expiry_timestamp_seconds{job="kontiki"} - time() < 30 * 86400
            < (kontiki_server_client_certificate_expiry_timestamp_seconds{job="kontiki"}
              - kontiki_server_client_certificate_start_timestamp_seconds{job="kontiki"}) / 4
          and kontiki_server_client_certificate_expiry_timestamp_seconds{job="kontiki"}
            - kontiki_server_client_certificate_start_timestamp_seconds{job="kontiki"} >= 30 * 86400
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The certificate of client {{ $labels.name }} at {{ $labels.instance }} has {{ $value | humanizeDuration }} left
          description: Renew it unless that was done, copy it to the client, and restart the client.
          guide: docs/guides/tls.md#renew-certificates
