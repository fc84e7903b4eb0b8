{{- if or .Values.backup.enabled .Values.backup.schedule }}
{{- if and .Values.backup.enabled .Values.backup.schedule }}
{{- fail "backup.enabled runs a service in place of the job of backup.schedule: set backup.schedule to \"\". The service continues the same backup" }}
{{- end }}
{{- $s3 := .Values.backup.s3 }}
{{- if not $s3.url }}
{{- if or $s3.endpoint $s3.credentialsSecret $s3.profileSecret $s3.caSecret $s3.serviceAccount $s3.metadataService }}
{{- fail "the values of backup.s3 need backup.s3.url" }}
{{- end }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ include "kontiki.name" . }}-backup
  labels: {{- include "kontiki.labels" . | nindent 4 }}
  annotations:
    # `helm uninstall` leaves it.
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.backup.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backup.size }}
---
{{- if .Values.backup.schedule }}
# Most storage classes bind a claim only when a pod uses it, and `helm install --wait` waits until it is bound.
{{- $pod := include "kontiki.backupVolumePod" . }}
apiVersion: batch/v1
kind: Job
metadata:
  # The pod of a job cannot be changed, so another pod gets another name.
  name: {{ include "kontiki.name" . }}-bind-{{ sha256sum $pod | trunc 8 }}
  labels: {{- include "kontiki.labels" . | nindent 4 }}
spec:
  template:
    spec: {{- $pod | nindent 6 }}
---
{{- end }}
{{- end }}
{{- if .Values.backup.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "kontiki.name" . }}-backup
  labels: {{- include "kontiki.labels" . | nindent 4 }}
spec:
  # A backup has one writer. The new pod records what has happened since the old one has ended.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: {{- include "kontiki.backupSelector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "kontiki.backupSelector" . | nindent 8 }}
    spec:
      terminationGracePeriodSeconds: 60
      {{- include "kontiki.backupPod" . | nindent 6 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kontiki.name" . }}-backup
  labels:
    {{- include "kontiki.labels" . | nindent 4 }}
    app.kubernetes.io/component: backup
spec:
  clusterIP: None
  selector: {{- include "kontiki.backupSelector" . | nindent 4 }}
  ports:
    - { name: metrics, port: 2382, targetPort: metrics }
{{- else }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "kontiki.name" . }}-backup
  labels: {{- include "kontiki.labels" . | nindent 4 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels: {{- include "kontiki.backupSelector" . | nindent 12 }}
        spec:
          restartPolicy: Never
          {{- include "kontiki.backupPod" . | nindent 10 }}
{{- end }}
{{- end }}

{{- define "kontiki.backupVolumePod" -}}
{{ include "kontiki.jobPod" . }}
containers:
  - name: bind
    image: {{ include "kontiki.image" . }}
    imagePullPolicy: {{ .Values.image.pullPolicy }}
    securityContext: {{- include "kontiki.containerSecurity" . | nindent 6 }}
    args: [kontikictl, version]
    volumeMounts:
      - { name: backup, mountPath: /backup }
volumes:
  - name: backup
    persistentVolumeClaim: { claimName: {{ include "kontiki.name" . }}-backup }
{{- end -}}

{{/* Of the service, or of the job. */}}
{{- define "kontiki.backupPod" -}}
{{- $s3 := .Values.backup.s3 -}}
{{ include "kontiki.clientPod" . }}
{{- with $s3.serviceAccount }}
{{ include "kontiki.account" . }}
{{- end }}
containers:
  - name: run
    image: {{ include "kontiki.image" . }}
    imagePullPolicy: {{ .Values.image.pullPolicy }}
    securityContext: {{- include "kontiki.containerSecurity" . | nindent 6 }}
    args: {{- include "kontiki.backupArguments" .Values.backup | nindent 6 }}
    env: {{- include "kontiki.backupEnvironment" . | nindent 6 }}
    {{- with $s3.credentialsSecret }}
    envFrom:
      - secretRef: { name: {{ . }} }
    {{- end }}
    {{- with .Values.backup.resources }}
    resources: {{- toYaml . | nindent 6 }}
    {{- end }}
    {{- if .Values.backup.enabled }}
    ports:
      - { name: metrics, containerPort: 2382 }
    # Only whether the process answers. A restart would not mend a cluster or a store that fails: alerts tell of those.
    readinessProbe:
      httpGet: { path: /metrics, port: metrics }
      periodSeconds: 5
      timeoutSeconds: 5
    livenessProbe:
      httpGet: { path: /metrics, port: metrics }
      periodSeconds: 30
      timeoutSeconds: 20
      failureThreshold: 10
    {{- end }}
    volumeMounts:
      - { name: temporary, mountPath: /tmp }
      {{- if not $s3.url }}
      - { name: backup, mountPath: /backup }
      {{- end }}
      {{- if $s3.profileSecret }}
      - { name: s3-profile, mountPath: /etc/kontiki/s3-profile, readOnly: true }
      {{- end }}
      {{- if $s3.caSecret }}
      - { name: s3-ca, mountPath: /etc/kontiki/s3-ca, readOnly: true }
      {{- end }}
      {{- if include "kontiki.clientSecret" . }}
      {{- include "kontiki.clientTlsMount" . | nindent 6 }}
      {{- end }}
volumes:
  - name: temporary
    emptyDir: {}
  {{- if not $s3.url }}
  - name: backup
    persistentVolumeClaim: { claimName: {{ include "kontiki.name" . }}-backup }
  {{- end }}
  {{- with $s3.profileSecret }}
  - name: s3-profile
    secret: { secretName: {{ . }}, defaultMode: 0440 }
  {{- end }}
  {{- with $s3.caSecret }}
  - name: s3-ca
    secret: { secretName: {{ . }}, defaultMode: 0440 }
  {{- end }}
  {{- if include "kontiki.clientSecret" . }}
  {{- include "kontiki.clientTlsVolume" . | nindent 2 }}
  {{- end }}
{{- end -}}

{{- define "kontiki.backupArguments" -}}
- kontikictl
- backup
- run
- {{ printf "--to=%s" (default "/backup" .s3.url) | quote }}
- {{ if .enabled }}--listen-metrics=:2382{{ else }}--once{{ end }}
- {{ printf "--keep=%s" .keep | quote }}
- --temp-dir=/tmp
{{- range .recipients }}
- --recipient={{ . }}
{{- end }}
{{- with .s3.endpoint }}
- {{ printf "--s3-endpoint=%s" . | quote }}
{{- end }}
{{- if .s3.metadataService }}
- --s3-metadata-service
{{- end }}
{{- include "kontiki.flags" .flags }}
{{- end -}}

{{- define "kontiki.backupEnvironment" -}}
# Not the Service: only a member that is known to have stayed up shows that the cluster was not restored.
- name: ETCDCTL_ENDPOINTS
  value: {{ include "kontiki.memberUrls" . }}
# The members may still be starting.
- name: ETCDCTL_DIAL_TIMEOUT
  value: 1m
{{- if .Values.auth.rootPasswordSecret }}
- name: ETCDCTL_USER
  value: root
- name: ETCDCTL_PASSWORD
  valueFrom: { secretKeyRef: { name: {{ .Values.auth.rootPasswordSecret }}, key: password } }
{{- end }}
{{- include "kontiki.clientEnvironment" . }}
{{- include "kontiki.s3Environment" .Values.backup.s3 }}
{{- with .Values.backup.env }}
{{ toYaml . }}
{{- end }}
{{- end -}}
