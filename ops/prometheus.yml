# A configuration of Prometheus for the members in members.yml, which lists their client addresses:
#
#   - targets: [10.0.0.1:2379, 10.0.0.2:2379, 10.0.0.3:2379]
#     labels: { cluster: main }
#
# backups.yml lists the --listen-metrics address of each backup service in the same way, such as 127.0.0.1:2382.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [rules.yml, backup-rules.yml]

scrape_configs:
  - job_name: kontiki-backup
    file_sd_configs:
      - files: [backups.yml]
  # This job is the last one, so that its TLS settings can be appended to the file.
  - job_name: kontiki
    file_sd_configs:
      - files: [members.yml]
