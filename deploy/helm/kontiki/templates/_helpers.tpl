{{/* The name of all objects: that of the release, with the chart's unless it is part of it. */}}
{{- define "kontiki.name" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if contains .Chart.Name .Release.Name -}}
{{- .Release.Name | trunc 43 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name (lower .Chart.Name) | trunc 43 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "kontiki.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "kontiki.labels" -}}
{{ include "kontiki.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}

{{- define "kontiki.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end -}}

{{/* Not empty for several members without volumes, whose pods cannot be replaced. */}}
{{- define "kontiki.isDisposable" -}}
{{ if and (not .Values.persistence.enabled) (gt (int .Values.members) 1) }}true{{ end }}
{{- end -}}

{{/* The domain of the pods. */}}
{{- define "kontiki.domain" -}}
{{ include "kontiki.name" . }}-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{- define "kontiki.clientScheme" -}}
{{ if include "kontiki.clientSecret" . }}https{{ else }}http{{ end }}
{{- end -}}

{{- define "kontiki.peerScheme" -}}
{{ if include "kontiki.peerSecret" . }}https{{ else }}http{{ end }}
{{- end -}}

{{/* The address at which other members reach the one in this pod. */}}
{{- define "kontiki.peerUrl" -}}
{{ include "kontiki.peerScheme" . }}://$(POD_NAME).{{ include "kontiki.domain" . }}:2380
{{- end -}}

{{/* Kubernetes fills each field from the other: with only one here, manifests without an account could not remove it. */}}
{{- define "kontiki.account" -}}
serviceAccountName: {{ quote . }}
serviceAccount: {{ quote . }}
{{- end -}}

{{/* The security context of every pod. OpenShift assigns the ids itself, and rejects others. */}}
{{- define "kontiki.podSecurity" -}}
{{- $context := .Values.podSecurityContext | default dict -}}
{{- if .Values.openshift }}{{ $context = omit $context "runAsUser" "runAsGroup" "fsGroup" }}{{ end -}}
{{- toYaml $context -}}
{{- end -}}

{{/* The rights of every container. */}}
{{- define "kontiki.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: { drop: [ALL] }
{{- end -}}

{{/* The address of the member in this pod. */}}
{{- define "kontiki.memberUrl" -}}
{{ include "kontiki.clientScheme" . }}://$(POD_NAME).{{ include "kontiki.domain" . }}:2379
{{- end -}}

{{/* The address of each member. */}}
{{- define "kontiki.memberUrls" -}}
{{- $urls := list -}}
{{- range $i := until (int .Values.members) -}}
{{- $urls = append $urls (printf "%s://%s-%d.%s:2379" (include "kontiki.clientScheme" $) (include "kontiki.name" $) $i (include "kontiki.domain" $)) -}}
{{- end -}}
{{- join "," $urls -}}
{{- end -}}

{{/* Not those of the members, whose services and disruption budget would include the pod. */}}
{{- define "kontiki.backupSelector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}-backup
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/* Arguments from a map of flags. */}}
{{- define "kontiki.flags" -}}
{{- range $flag, $value := . }}
{{- /* Helm reads large integers as floating point numbers. */}}
{{- if and (kindIs "float64" $value) (eq $value (floor $value)) }}{{ $value = int64 $value }}{{ end }}
- {{ printf "--%s=%v" $flag $value | quote }}
{{- end }}
{{- end -}}

{{/* What the pods of all jobs have in common. */}}
{{- define "kontiki.jobPod" -}}
restartPolicy: Never
{{ include "kontiki.clientPod" . }}
{{- end -}}

{{/* What all pods but the members have in common. */}}
{{- define "kontiki.clientPod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {{- include "kontiki.podSecurity" . | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "kontiki.clientTlsVolume" -}}
- name: client-tls
  secret: { secretName: {{ include "kontiki.clientSecret" . }}, defaultMode: 0440 }
{{- end -}}

{{- define "kontiki.clientTlsMount" -}}
- { name: client-tls, mountPath: /etc/kontiki/client, readOnly: true }
{{- end -}}

{{/* Variables with which kontikictl authenticates the cluster, and itself with a certificate. */}}
{{- define "kontiki.clientEnvironment" -}}
{{- if include "kontiki.clientSecret" . }}
- name: ETCDCTL_CACERT
  value: /etc/kontiki/client/ca.crt
{{- if .Values.tls.client.verifyClients }}
- name: ETCDCTL_CERT
  value: /etc/kontiki/client/tls.crt
- name: ETCDCTL_KEY
  value: /etc/kontiki/client/tls.key
{{- end }}
{{- end }}
{{- end -}}

{{/* Variables that name the mounted secrets of backup.s3 or restore.s3. */}}
{{- define "kontiki.s3Environment" -}}
{{- if .profileSecret }}
- name: AWS_SHARED_CREDENTIALS_FILE
  value: /etc/kontiki/s3-profile/credentials
- name: AWS_CONFIG_FILE
  value: /etc/kontiki/s3-profile/config
{{- end }}
{{- if .caSecret }}
- name: AWS_CA_BUNDLE
  value: /etc/kontiki/s3-ca/ca.crt
{{- end }}
{{- end -}}
