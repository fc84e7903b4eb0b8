# A member is a pod. One for trying it out; three tolerate the failure of one, five that of two.
# The cluster follows a change by any step, one member at a time.
members: 3

# How long an update waits after a pod is ready before it replaces the next one. It must exceed the time for which DNS
# caches keep the old address of a pod: 30 seconds with the usual settings of CoreDNS.
minReadySeconds: 35

image:
  # The image that the Dockerfile of the repository builds, in your registry.
  repository: kontiki
  # Default: the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
  # As in a pod: [{ name: registry }].
  pullSecrets: []

# Flags of kontikid without the dashes, such as quota-backend-bytes: 8589934592. They are those of etcd.
flags: {}

# Compacts the oldest history when the quota or the memory limit is nearly reached, and always keeps this number of
# revisions. Recommended in production: 10000. With 0, history that nobody compacts eventually stops all writes.
emergencyCompactionRetention: 0

# Further environment variables, as in the specification of a container.
env: []

persistence:
  # Without it, a pod that is replaced loses its data: only for trials. Several members then cannot be upgraded.
  enabled: true
  size: 8Gi
  # Default: the storage class of the cluster. Every write waits for this disk: take a local SSD if you can.
  storageClass: ""

# Records every change, and prunes. `kontikictl backup` lists and restores the backup.
backup:
  # Runs the backup as a service.
  enabled: false
  # Instead of the service: a job at these times, such as "*/10 * * * *". It misses what was compacted between its runs.
  schedule: ""
  # The last period whose points stay restorable.
  keep: 7d
  # Public keys of age (age1…) for which the backup is encrypted. The secret key does not belong in this cluster.
  recipients: []
  # Further flags of `kontikictl backup run` without the dashes, such as keep-weekly: 8.
  flags: {}
  # Further environment variables, such as HTTPS_PROXY, as in the specification of a container.
  env: []
  # As in a container.
  resources: {}
  # With schedule and monitoring.rules: the alert fires when the job has not succeeded for this long. It needs kube-state-metrics.
  alertAfterSeconds: 3600
  s3:
    # Such as s3://backups/main. Without it, the backup is in a volume of its own.
    url: ""
    # Default: Amazon S3.
    endpoint: ""
    # A secret whose keys become variables: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION.
    credentialsSecret: ""
    # Instead: a secret with the files `credentials` and, optionally, `config` of AWS's tools. It is renewed without a restart.
    profileSecret: ""
    # A secret whose key ca.crt has the CA of the store.
    caSecret: ""
    # Instead of credentials: a service account with a web identity.
    serviceAccount: ""
    # Whether the metadata service of the node or the pod may be asked for credentials.
    metadataService: false
  # Of the volume.
  size: 20Gi
  # Default: the storage class of the cluster.
  storageClass: ""

# The first data of a new release. It is used only if every volume is empty and the release has never had a cluster.
restore:
  # A backup of `kontikictl backup run`, such as s3://backups/main, or /restore with `claim`.
  backup: ""
  # Instead: a snapshot file of Kontiki or etcd, such as /restore/snapshot.db or s3://backups/snapshot.db.
  snapshot: ""
  # A volume claim that every pod mounts at /restore. If only one node can mount it, begin with `members: 1`.
  claim: ""
  # A secret whose key `identity` has the secret key of age. It may be deleted after the restore.
  identitySecret: ""
  # As in backup.s3. The members perform the restore, so their pods get these secrets and this service account.
  s3:
    endpoint: ""
    credentialsSecret: ""
    profileSecret: ""
    caSecret: ""
    serviceAccount: ""
    metadataService: false
  # Another name for s3.credentialsSecret.
  credentialsSecret: ""
  # Flags of `kontikictl backup restore` or `snapshot restore` without the dashes, such as at (default: latest).
  flags: {}

tls:
  # Jobs of the chart create the certificates, and renew them: true, or only for "client" or "peer". A side with a `secret` keeps that.
  # For verifyClients, `kontikictl cert issue NAME --ca-cert tls.crt --ca-key tls.key` takes the files of the secret RELEASE-client-ca.
  generate: false
  # Further names and addresses in the generated certificate for clients, such as those of a load balancer.
  hosts: []
  # Secrets of type kubernetes.io/tls which also have ca.crt, as cert-manager makes them. A renewed secret is used without a restart.
  client:
    # Certificate for clients: the name of its secret. Without it, clients connect without TLS.
    secret: ""
    # Whether clients need a certificate that ca.crt has signed.
    verifyClients: false
  peer:
    # Certificate for connections between members: the name of its secret. Each name of a pod must be in it, for example
    # kontiki-0.kontiki-headless.default.svc.cluster.local, and it must be valid for servers and for clients.
    secret: ""

auth:
  # A secret whose key `password` has the password of the user root. With it, the members enable authentication before
  # they serve clients. It must exist whenever a pod starts. Changing it does not change the password of a running cluster.
  rootPasswordSecret: ""

# With `existing`, the pods only join a cluster, and never bootstrap one.
initialClusterState: new
clusterDomain: cluster.local
# The name of the objects, and so of the volume claims: never change it later. Default: from the name of the release.
fullnameOverride: ""

service:
  type: ClusterIP
  annotations: {}

networkPolicy:
  # Restricts connections to the members. Only members can then reach the peer port.
  enabled: false
  # Who may reach the client port besides the members and the backup, as in `from` of a NetworkPolicy. Default: everyone.
  clients: []
  # Who may reach the metrics port. Default: everyone.
  metrics: []

resources:
  requests:
    cpu: 250m
    memory: 256Mi

# Omits runAsUser, runAsGroup and fsGroup from all pods, so that OpenShift can assign them.
openshift: false

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
# Default: members avoid nodes that already have one.
affinity: {}
priorityClassName: ""

# Further files for the members, for example the keys of `auth-token` in the flags. As in a pod.
extraVolumes: []
extraVolumeMounts: []

# The Prometheus operator and the sidecar of Grafana find these objects by their labels.
monitoring:
  # Scrapes the metrics of all members.
  serviceMonitor: false
  # The alert rules of the folder `ops`.
  rules: false
  # The dashboard of the folder `ops`, as a ConfigMap.
  dashboard: false
  # Further labels of these objects, for example `release: prometheus`.
  labels: {}
