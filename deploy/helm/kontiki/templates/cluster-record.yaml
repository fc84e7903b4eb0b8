{{- $name := include "kontiki.name" . }}
# The pods record here that the release has a cluster, so that empty volumes never begin a second one. They write all its keys.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-cluster
  labels: {{- include "kontiki.labels" . | nindent 4 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-member
  labels: {{- include "kontiki.labels" . | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-member
  labels: {{- include "kontiki.labels" . | nindent 4 }}
rules:
  - { apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-cluster], verbs: [get, patch] }
  - { apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get] }
  # To bring back a surplus pod that was killed while it was a voter.
  - { apiGroups: [apps], resources: [statefulsets/scale], resourceNames: [{{ $name }}], verbs: [patch] }
  # To replace a pod with an outdated peer address: Kubernetes would first wait for pods that cannot reach it.
  - apiGroups: [""]
    resources: [pods]
    resourceNames: [{{ range $i := until 7 }}{{ if $i }}, {{ end }}{{ $name }}-{{ $i }}{{ end }}]
    verbs: [get, delete]
  # A volume without a pod may have the data of an earlier installation.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    resourceNames: [{{ range $i := until 7 }}{{ if $i }}, {{ end }}data-{{ $name }}-{{ $i }}{{ end }}]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-member
  labels: {{- include "kontiki.labels" . | nindent 4 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-member }
subjects:
  - { kind: ServiceAccount, name: {{ $name }}-member, namespace: {{ .Release.Namespace | quote }} }
  {{- with ((.Values.restore).s3).serviceAccount }}
  - { kind: ServiceAccount, name: {{ quote . }}, namespace: {{ $.Release.Namespace | quote }} }
  {{- end }}
