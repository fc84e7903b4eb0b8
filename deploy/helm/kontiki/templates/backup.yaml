{{- if .Values.backup.schedule }}
{{- $s3 := .Values.backup.s3 }}
{{- $place := default "/backup" $s3.url }}
{{- if not $s3.url }}
{{- if or $s3.endpoint $s3.credentialsSecret $s3.serviceAccount $s3.metadataService }}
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
        spec:
          {{- include "kontiki.jobPod" . | nindent 10 }}
          {{- with $s3.serviceAccount }}
          serviceAccountName: {{ . }}
          {{- end }}
          # Each runs only if the one before it has succeeded.
          initContainers:
            - name: run
              {{- include "kontiki.backupContainer" . | nindent 14 }}
              args:
                {{- include "kontiki.backupArguments" (list "run" (printf "--to=%s" $place) $s3) | nindent 16 }}
                - --once
                {{- range .Values.backup.recipients }}
                - --recipient={{ . }}
                {{- end }}
            - name: verify
              {{- include "kontiki.backupContainer" . | nindent 14 }}
              args:
                {{- include "kontiki.backupArguments" (list "verify" (printf "--from=%s" $place) $s3) | nindent 16 }}
          containers:
            - name: prune
              {{- include "kontiki.backupContainer" . | nindent 14 }}
              args:
                {{- include "kontiki.backupArguments" (list "prune" (printf "--from=%s" $place) $s3) | nindent 16 }}
                - {{ printf "--keep=%s" .Values.backup.keep | quote }}
          volumes:
            - name: temporary
              emptyDir: {}
            {{- if not $s3.url }}
            - name: backup
              persistentVolumeClaim: { claimName: {{ include "kontiki.name" . }}-backup }
            {{- end }}
            {{- if .Values.tls.client.secret }}
            {{- include "kontiki.clientTlsVolume" . | nindent 12 }}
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

{{- define "kontiki.backupArguments" -}}
{{- $s3 := index . 2 -}}
- kontikictl
- backup
- {{ index . 0 }}
- {{ index . 1 | quote }}
- --temp-dir=/tmp
{{- with $s3.endpoint }}
- {{ printf "--s3-endpoint=%s" . | quote }}
{{- end }}
{{- if $s3.metadataService }}
- --s3-metadata-service
{{- end }}
{{- end -}}

{{- define "kontiki.backupContainer" -}}
image: {{ include "kontiki.image" . }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{- include "kontiki.containerSecurity" . | nindent 2 }}
env:
  - name: ETCDCTL_ENDPOINTS
    value: {{ include "kontiki.serviceUrl" . }}
  {{- if .Values.auth.rootPasswordSecret }}
  - name: ETCDCTL_USER
    value: root
  - name: ETCDCTL_PASSWORD
    valueFrom: { secretKeyRef: { name: {{ .Values.auth.rootPasswordSecret }}, key: password } }
  {{- end }}
  {{- include "kontiki.clientEnvironment" . | nindent 2 }}
{{- with .Values.backup.s3.credentialsSecret }}
envFrom:
  - secretRef: { name: {{ . }} }
{{- end }}
volumeMounts:
  - { name: temporary, mountPath: /tmp }
  {{- if not .Values.backup.s3.url }}
  - { name: backup, mountPath: /backup }
  {{- end }}
  {{- if .Values.tls.client.secret }}
  {{- include "kontiki.clientTlsMount" . | nindent 2 }}
  {{- end }}
{{- end -}}
