# The number of members, from 1 to 7. Each runs in its own pod. Three tolerate one failure, and five tolerate two.
# You can change it to any other number: the cluster adds or removes one member at a time.
members: 3

# How long a rolling update waits after a pod is ready before it replaces the next one. Keep it above your DNS cache
# time, which is usually 30 seconds with CoreDNS. Kubernetes 1.33 and older do not wait. There, a terminating member
# protects the quorum by delaying its shutdown.
minReadySeconds: 35

image:
  # Build the image from Kontiki's Dockerfile, push it to your registry, and name it here.
  repository: kontiki
  # Default: the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
  # Secrets for pulling the image, such as [{ name: registry }].
  pullSecrets: []

# Additional kontikid flags without the leading dashes, such as `quota-backend-bytes: 8589934592`.
flags: {}

# When the database nears its quota or the memory limit, compact the oldest history, but keep this many revisions. 10000
# is recommended in production. 0 disables it, so uncompacted history eventually stops all writes.
emergencyCompactionRetention: 0

# Additional environment variables for the members, in the format of a container's `env`.
env: []

persistence:
  # Gives each member a PersistentVolumeClaim. Disable it only for trials: a replaced pod then loses its data, and a
  # release with several members cannot be upgraded.
  enabled: true
  # The size of each member's volume. To change it after the installation, enlarge the claims directly.
  size: 8Gi
  # Empty selects the default storage class. Every write waits for this disk, so prefer a local SSD.
  storageClass: ""

# Backups with point-in-time recovery. Use `kontikictl backup` to list and verify them, and `restore` to restore one.
backup:
  # Runs a Deployment that continuously records every change, and deletes expired backup files.
  enabled: false
  # Set this instead of `enabled` to run a CronJob, for example "*/10 * * * *". A CronJob misses changes that are
  # compacted between its runs.
  schedule: ""
  # The retention period. You can restore any recorded point within it.
  keep: 7d
  # Encrypts the backup for these age public keys (age1…). Store the secret keys outside this Kubernetes cluster.
  recipients: []
  # Additional flags for `kontikictl backup run` without the leading dashes, such as `keep-weekly: 8`.
  flags: {}
  # Additional environment variables, such as HTTPS_PROXY, in the format of a container's `env`.
  env: []
  # Resource requests and limits of the backup container.
  resources: {}
  # An alert fires when the CronJob has not succeeded for this long. It requires `schedule`, `monitoring.rules` and
  # kube-state-metrics.
  alertAfterSeconds: 3600
  s3:
    # The bucket and prefix, such as s3://backups/main. If empty, the backup is written to its own volume.
    url: ""
    # The URL of an S3-compatible service. Empty selects Amazon S3.
    endpoint: ""
    # A Secret whose keys become environment variables: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_REGION.
    credentialsSecret: ""
    # An alternative to `credentialsSecret`: a Secret with the AWS files `credentials` and, optionally, `config`.
    # Changes to it take effect without a restart.
    profileSecret: ""
    # A Secret whose key `ca.crt` contains the CA certificate of the endpoint.
    caSecret: ""
    # An existing ServiceAccount with a web identity, to use instead of stored credentials.
    serviceAccount: ""
    # Allows fetching credentials from the metadata service of the node or the pod.
    metadataService: false
  # The size of the backup volume, which is used if `s3.url` is empty.
  size: 20Gi
  # The storage class of the backup volume. Empty selects the default class.
  storageClass: ""

# The initial data of a new cluster. It never overwrites existing data. See docs/guides/recover-with-helm.md.
restore:
  # The location of a backup, such as s3://backups/main, or /restore if you set `claim`.
  backup: ""
  # An alternative to `backup`: a Kontiki or etcd snapshot, such as /restore/snapshot.db or s3://backups/snapshot.db.
  snapshot: ""
  # A PersistentVolumeClaim that every pod mounts at /restore. If only one node can mount it, start with `members: 1`.
  claim: ""
  # For encrypted data: a Secret whose key `identity` contains the age secret key. Delete it after the restore.
  identitySecret: ""
  # The same connection settings as in `backup.s3`. The members perform the restore, so their pods get these Secrets and
  # this ServiceAccount.
  s3:
    endpoint: ""
    credentialsSecret: ""
    profileSecret: ""
    caSecret: ""
    serviceAccount: ""
    metadataService: false
  # Additional flags for `kontikictl backup restore` or `snapshot restore` without the leading dashes. For example, `at`
  # selects a revision or a time instead of the latest state.
  flags: {}

tls:
  # Lets the chart create and renew certificates: true for both kinds, or "client" or "peer" for only one.
  # `client.secret` and `peer.secret` take precedence over generated certificates.
  generate: false
  # Additional DNS names and IP addresses for the generated server certificate, such as those of a load balancer.
  hosts: []
  # TLS between clients and members.
  client:
    # A Secret with your own server certificate. It needs the keys tls.crt, tls.key and ca.crt, as cert-manager writes
    # them. Members reload it without a restart. Without this Secret or `generate`, clients connect without TLS.
    secret: ""
    # Requires clients to present a certificate signed by ca.crt. To issue one from the generated CA, save the files of
    # the Secret RELEASE-client-ca, and run `kontikictl cert issue NAME --ca-cert tls.crt --ca-key tls.key`.
    verifyClients: false
  # Mutual TLS between members.
  peer:
    # A Secret with your own peer certificate, in the same format. It must allow server and client authentication, and
    # list every pod's DNS name, such as kontiki-0.kontiki-headless.default.svc.cluster.local.
    secret: ""
    # Accepts a peer port without TLS although clients must authenticate. Any pod that reaches that port can act as a
    # member, so restrict it with `networkPolicy`.
    allowPlaintext: false

auth:
  # A Secret whose key `password` contains root's password. If set, the members enable authentication before they serve
  # clients. Every pod needs the Secret to start. Changing it does not change the password of a running cluster.
  # It needs peer TLS, or `tls.peer.allowPlaintext`.
  rootPasswordSecret: ""

# With `new`, the pods bootstrap a cluster at the first installation. With `existing`, they only join one.
initialClusterState: new
# The DNS domain of the Kubernetes cluster.
clusterDomain: cluster.local
# The name of the chart's objects. By default, it is derived from the release name. Never change it after the
# installation, because the names of the volume claims depend on it.
fullnameOverride: ""

# The Service that clients connect to.
service:
  type: ClusterIP
  annotations: {}

networkPolicy:
  # Restricts connections to the members. Only members can then reach the peer port.
  enabled: false
  # Who may reach the client port, in the format of a NetworkPolicy's `from`. An empty list admits everyone. The members
  # and the backup are always admitted.
  clients: []
  # Who may reach the metrics port, in the same format. An empty list admits everyone.
  metrics: []

# Resource requests and limits of each member. To choose `limits.memory`, see docs/reference/sizing.md.
resources:
  requests:
    cpu: 250m
    memory: 256Mi

# Omits runAsUser, runAsGroup and fsGroup from all pods, so that OpenShift can assign them.
openshift: false

# The pods' security context. 65532 is the image's user.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

# Metadata and scheduling settings of the members' pods, in Kubernetes' usual formats.
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
# If empty, the scheduler prefers to put each member on a different node.
affinity: {}
priorityClassName: ""

# Additional volumes and mounts for the members, for example for the key files that the flag `auth-token` names.
extraVolumes: []
extraVolumeMounts: []

# Objects for the Prometheus operator and for Grafana's dashboard sidecar, which you install separately.
monitoring:
  # Creates a ServiceMonitor that scrapes all members.
  serviceMonitor: false
  # Creates a PrometheusRule with Kontiki's alerts.
  rules: false
  # Creates a ConfigMap with Kontiki's Grafana dashboard.
  dashboard: false
  # Additional labels by which Prometheus and Grafana select these objects, such as `release: prometheus`.
  labels: {}
