{{- $s3 := (.Values.restore).s3 | default dict -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "kontiki.name" . }}
  labels: {{- include "kontiki.labels" . | nindent 4 }}
  # The pods read these from the API server, so a change restarts none of them.
  annotations:
    kontiki/members: {{ .Values.members | quote }}
    {{- with include "kontiki.restoreArguments" . }}
    kontiki/restore: {{ quote . }}
    {{- end }}
spec:
  replicas: {{ .Values.members }}
  serviceName: {{ include "kontiki.name" . }}-headless
  # All pods must run before a cluster is bootstrapped, or has a quorum. Updates still wait for each pod.
  podManagementPolicy: Parallel
  {{- /* The value is missing after `helm upgrade --reuse-values` from an earlier chart. */}}
  minReadySeconds: {{ kindIs "invalid" .Values.minReadySeconds | ternary 35 .Values.minReadySeconds }}
  updateStrategy:
    # OnDelete is for tools that apply the manifests themselves: the chart cannot refuse their upgrades.
    {{- if include "kontiki.isDisposable" . }}
    type: OnDelete
    {{- else }}
    type: RollingUpdate
    # Without it, a pod that is deleted while an update waits would come back with the old settings.
    rollingUpdate: { partition: 0 }
    {{- end }}
  selector:
    matchLabels: {{- include "kontiki.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "kontiki.selector" . | nindent 8 }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "kontiki.account" ($s3.serviceAccount | default (printf "%s-member" (include "kontiki.name" .))) | nindent 6 }}
      automountServiceAccountToken: false
      # Kubernetes would set variables such as KONTIKI_PORT, which the server would take for its flags.
      enableServiceLinks: false
      # A member runs on while the cluster shrinks or the quorum needs it. Otherwise it stops at once.
      terminationGracePeriodSeconds: 300
      securityContext: {{- include "kontiki.podSecurity" . | nindent 8 }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints: {{- toYaml . | nindent 8 }}
      {{- end }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "kontiki.selector" . | nindent 20 }}
        {{- end }}
      containers:
        - name: kontikid
          image: {{ include "kontiki.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext: {{- include "kontiki.containerSecurity" . | nindent 12 }}
          args:
            - kontikid
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/etcd/data
            - --listen-client-urls={{ include "kontiki.clientScheme" . }}://0.0.0.0:2379
            - --advertise-client-urls={{ include "kontiki.memberUrl" . }}
            - --listen-peer-urls={{ include "kontiki.peerScheme" . }}://0.0.0.0:2380
            - --initial-advertise-peer-urls={{ include "kontiki.peerUrl" . }}
            - --statefulset={{ .Release.Namespace }}/{{ include "kontiki.name" . }}
            - --initial-cluster-state={{ .Values.initialClusterState }}
            - --listen-metrics-urls=http://0.0.0.0:2381
            {{- if include "kontiki.clientSecret" . }}
            - --cert-file=/etc/kontiki/client/tls.crt
            - --key-file=/etc/kontiki/client/tls.key
            {{- if .Values.tls.client.verifyClients }}
            - --client-cert-auth
            - --trusted-ca-file=/etc/kontiki/client/ca.crt
            {{- end }}
            {{- end }}
            {{- if include "kontiki.peerSecret" . }}
            - --peer-cert-file=/etc/kontiki/peer/tls.crt
            - --peer-key-file=/etc/kontiki/peer/tls.key
            - --peer-client-cert-auth
            - --peer-trusted-ca-file=/etc/kontiki/peer/ca.crt
            {{- end }}
            {{- if .Values.auth.rootPasswordSecret }}
            {{- /* Not a variable: an image that is too old would ignore it, and serve without authentication. */}}
            - --initial-root-password-file=/etc/kontiki/root-password/password
            {{- end }}
            {{- with .Values.emergencyCompactionRetention }}
            - --emergency-compaction-retention={{ int64 . }}
            {{- end }}
            {{- with .Values.flags }}
            {{- include "kontiki.flags" . | trim | nindent 12 }}
            {{- end }}
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            # For kontikictl in this pod. The service has no address while the cluster has no majority.
            - name: ETCDCTL_ENDPOINTS
              value: {{ include "kontiki.memberUrl" . }}
            {{- include "kontiki.clientEnvironment" . | nindent 12 }}
            {{- include "kontiki.s3Environment" $s3 | nindent 12 }}
            {{- with .Values.env }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- with $s3.credentialsSecret }}
          envFrom:
            - secretRef: { name: {{ . }}, optional: true }
          {{- end }}
          ports:
            - { name: client, containerPort: 2379 }
            - { name: peer, containerPort: 2380 }
            - { name: metrics, containerPort: 2381 }
          # A start replays the log, and may copy a database of etcd: up to ten minutes.
          startupProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 5
            timeoutSeconds: 15
            failureThreshold: 120
            terminationGracePeriodSeconds: 60
          livenessProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 10
            timeoutSeconds: 15
            failureThreshold: 8
            terminationGracePeriodSeconds: 60
          readinessProbe:
            httpGet: { path: /readyz, port: metrics }
            periodSeconds: 5
            timeoutSeconds: 15
            failureThreshold: 3
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/etcd }
            - { name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true }
            {{- if (.Values.restore).claim }}
            - { name: restore, mountPath: /restore, readOnly: true }
            {{- end }}
            {{- if (.Values.restore).identitySecret }}
            - { name: restore-identity, mountPath: /etc/kontiki/restore, readOnly: true }
            {{- end }}
            {{- if $s3.profileSecret }}
            - { name: restore-s3-profile, mountPath: /etc/kontiki/s3-profile, readOnly: true }
            {{- end }}
            {{- if $s3.caSecret }}
            - { name: restore-s3-ca, mountPath: /etc/kontiki/s3-ca, readOnly: true }
            {{- end }}
            {{- if include "kontiki.clientSecret" . }}
            {{- include "kontiki.clientTlsMount" . | nindent 12 }}
            {{- end }}
            {{- if include "kontiki.peerSecret" . }}
            - { name: peer-tls, mountPath: /etc/kontiki/peer, readOnly: true }
            {{- end }}
            {{- if .Values.auth.rootPasswordSecret }}
            - { name: initial-root-password, mountPath: /etc/kontiki/root-password, readOnly: true }
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - name: account
          projected:
            sources:
              - serviceAccountToken: { path: token }
              - configMap: { name: kube-root-ca.crt }
        {{- with (.Values.restore).claim }}
        - name: restore
          persistentVolumeClaim: { claimName: {{ . }} }
        {{- end }}
        {{- with (.Values.restore).identitySecret }}
        - name: restore-identity
          secret: { secretName: {{ . }}, defaultMode: 0440, optional: true }
        {{- end }}
        {{- with $s3.profileSecret }}
        - name: restore-s3-profile
          secret: { secretName: {{ . }}, defaultMode: 0440, optional: true }
        {{- end }}
        {{- with $s3.caSecret }}
        - name: restore-s3-ca
          secret: { secretName: {{ . }}, defaultMode: 0440, optional: true }
        {{- end }}
        {{- if include "kontiki.clientSecret" . }}
        {{- include "kontiki.clientTlsVolume" . | nindent 8 }}
        {{- end }}
        {{- if include "kontiki.peerSecret" . }}
        - name: peer-tls
          secret: { secretName: {{ include "kontiki.peerSecret" . }}, defaultMode: 0440 }
        {{- end }}
        {{- with .Values.auth.rootPasswordSecret }}
        - name: initial-root-password
          # The server must be able to read it also in a pod without fsGroup.
          secret: { secretName: {{ quote . }}, defaultMode: 0444, items: [{ key: password, path: password }] }
        {{- end }}
        {{- if not .Values.persistence.enabled }}
        - name: data
          emptyDir: {}
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
  {{- end }}

{{- /* The arguments of kontikictl with which the first pod restores its data, as JSON; empty without a source. */}}
{{- define "kontiki.restoreArguments" -}}
{{- with .Values.restore }}
{{- if or .backup .snapshot }}
{{- $args := list "backup" "restore" (printf "--from=%s" .backup) }}
{{- $flags := dict "at" "latest" }}
{{- if .snapshot }}
{{- $args = list "snapshot" "restore" .snapshot }}
{{- $flags = dict }}
{{- end }}
{{- if .identitySecret }}{{ $flags = set $flags "identity-file" "/etc/kontiki/restore/identity" }}{{ end }}
{{- with (.s3).endpoint }}{{ $flags = set $flags "s3-endpoint" . }}{{ end }}
{{- if (.s3).metadataService }}{{ $flags = set $flags "s3-metadata-service" true }}{{ end }}
{{- range $name, $value := .flags }}{{ $flags = set $flags $name $value }}{{ end }}
{{- concat $args (include "kontiki.flags" $flags | fromYamlArray) | toJson }}
{{- end }}
{{- end }}
{{- end -}}
