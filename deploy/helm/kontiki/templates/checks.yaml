{{- /* Refuses what cannot work, before Helm changes anything. It renders no object. */}}
{{- if eq (toString .Values.enabled) "false" }}
{{- fail (printf "enabled=false takes effect only in a parent chart whose dependency has `condition: %s.enabled`" .Chart.Name) }}
{{- end }}

{{- if and .Values.tls.client.verifyClients (not (include "kontiki.clientSecret" .)) }}
{{- fail "tls.client.verifyClients needs tls.client.secret or tls.generate: without TLS, clients have no certificates and all would be let in" }}
{{- end }}

{{- $flags := .Values.flags | default dict }}
{{- $hasCertificateLogins := has (get $flags "client-cert-auth" | toString | lower) (list "true" "t" "1") }}
{{- $hasAuthentication := or .Values.auth.rootPasswordSecret (get $flags "initial-root-password-file") .Values.tls.client.verifyClients $hasCertificateLogins }}
{{- if and $hasAuthentication (not (include "kontiki.peerSecret" .)) (not .Values.tls.peer.allowPlaintext) }}
{{- fail "clients must authenticate, but the peer port has no TLS, so any pod that reaches it could act as a member and read or change everything. For a new cluster, set tls.generate=peer (true includes clients) or tls.peer.secret. To accept a plain peer port, set tls.peer.allowPlaintext=true. An existing cluster without peer TLS needs that until you change over as docs/guides/helm.md describes" }}
{{- end }}

{{- if and (include "kontiki.isDisposable" .) .Release.IsUpgrade }}
{{- fail "a cluster without persistence cannot be upgraded: each new pod would lose its data, and with it the cluster could lose its quorum. Uninstall it and install it again, or use persistence.enabled" }}
{{- end }}

{{- with .Values.restore }}
{{- if and .backup .snapshot }}
{{- fail "restore.backup and restore.snapshot are two sources for the first data: set one of them" }}
{{- end }}
{{- if and (not (or .backup .snapshot)) (or .claim .identitySecret .flags (.s3 | default dict | values | compact)) }}
{{- fail "the values of restore need restore.backup or restore.snapshot: without a source the cluster would begin empty" }}
{{- end }}
{{- /* The schema still admits it, because `helm upgrade --reuse-values` brings its empty default. */}}
{{- if .credentialsSecret }}
{{- fail "restore.credentialsSecret is no longer read: move its value to restore.s3.credentialsSecret, and empty it" }}
{{- end }}
{{- if and (or .backup .snapshot) $.Release.IsInstall $.Values.persistence.enabled }}
{{- $kept := list }}
{{- range $i := until 7 }}
{{- $name := printf "data-%s-%d" (include "kontiki.name" $) $i }}
{{- $claim := lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $name }}
{{- /* A StatefulSet has created a claim with this label. One that was provisioned by hand may be empty. */}}
{{- if and (dig "metadata" "labels" "app.kubernetes.io/instance" "" $claim) (dig "spec" "volumeName" "" $claim) }}
{{- $kept = append $kept $name }}
{{- end }}
{{- end }}
{{- with $kept }}
{{- fail (printf "restore never replaces data, and volumes of an earlier release still exist. To use their data, remove the value restore. To restore, install under another name, or discard their data: kubectl --namespace %s delete pvc %s" $.Release.Namespace (join " " .)) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Empty before the installation, and for `helm template`, which asks no cluster. */}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "kontiki.name" .) }}

{{- /* Not its replicas, which `kubectl scale` may have set to 0 for a while. */}}
{{- $args := (first .spec.template.spec.containers).args }}
{{- $members := dig "annotations" "kontiki/members" "" .metadata | int }}
{{- $url := "" }}
{{- range $args }}
{{- if and (not $url) (hasPrefix "--initial-advertise-peer-urls=" .) }}{{ $url = splitList "=" . | last }}{{ end }}
{{- end }}

{{- $record := (lookup "v1" "ConfigMap" $.Release.Namespace (printf "%s-cluster" .metadata.name)).data | default dict }}

{{- if $.Values.persistence.enabled }}
{{- /* The source that a release began with may stay set. Without a ready pod, a new one may be for lost volumes. */}}
{{- $restore := include "kontiki.restoreArguments" $ }}
{{- if and $restore (ne $restore (dig "annotations" "kontiki/restore" "" .metadata)) (.status).readyReplicas }}
{{- fail "restore never replaces data, and this release has a running cluster. To keep its data, remove the value restore. To restore, install a new release as docs/guides/recover-with-helm.md describes" }}
{{- end }}
{{- if and (lt (int $.Values.members) $members) (.status).readyReplicas (not $record.size) }}
{{- fail (printf "the members have written nothing into the ConfigMap %s-cluster, so they would not follow a smaller `members`, and could lose their quorum. Wait until all pods are of this chart, and let them reach the API server" .metadata.name) }}
{{- end }}
{{- /* After a rollback, the StatefulSet may have another address than the members know. The way back to theirs is open. */}}
{{- $wanted := include "kontiki.peerUrl" $ }}
{{- $isKnown := eq ($record.url | default "") (replace "$(POD_NAME)" (printf "%s-0" .metadata.name) $wanted) }}
{{- /* Pods that have never worked, as over volumes with other addresses, do not tell what the members know. */}}
{{- $hasWorked := or $record.url (.status).readyReplicas }}
{{- if and $hasWorked (ne $url $wanted) (not $isKnown) (gt (max $members .spec.replicas ($record.size | default 0 | int)) 1) }}
{{- fail (printf "the members know each other by addresses such as %s, and would not reach %s. Keep clusterDomain, and whether members use TLS; or set members=1 first, and change it when the other pods are gone" ($record.url | default $url) $wanted) }}
{{- end }}
{{- end }}

{{- $claim := (first (.spec.volumeClaimTemplates | default (list dict))).spec | default dict }}
{{- $size := dig "resources" "requests" "storage" "" $claim }}
{{- $class := dig "storageClassName" "" $claim }}
{{- with $.Values.persistence }}
{{- /* The API server writes 1024Mi as 1Gi, so only sizes in the same unit can be compared. */}}
{{- $isResized := and (ne .size $size) (eq (regexFind "\\D.*" .size) (regexFind "\\D.*" $size)) }}
{{- if or (eq .enabled (empty $claim)) (and .enabled (or $isResized (ne .storageClass $class))) }}
{{- fail (printf "persistence cannot be changed, since Kubernetes keeps the volume claims of a StatefulSet as they are (size %q, storageClass %q). For more space, enlarge the claims themselves" $size $class) }}
{{- end }}
{{- end }}

{{- end }}

{{- if and (gt (int .Values.members) 1) (has (get (default dict .Values.flags) "force-new-cluster" | toString | lower) (list "true" "t" "1")) }}
{{- fail "flags.force-new-cluster would make every pod a separate cluster. Remove it, and recover from quorum loss as docs/guides/recover-with-helm.md describes" }}
{{- end }}
