{{- /* One Job for each node fills the claim that the StatefulSet will use. `ctl restore` refuses a volume that has data. */ -}}
{{- if .Values.restore.from }}
{{- if not .Release.IsInstall }}
{{- fail "restore.from is only for `helm install`: set it to \"\" to start the restored nodes" }}
{{- end }}
{{- $backup := .Values.backup }}
{{- $identity := .Values.restore.identitySecret }}
{{- $pods := include "vestibule.nodeNames" (list . .Values.nodes.replicas) | splitList "," }}
{{- $peers := list }}
{{- range $index, $pod := $pods }}
{{- $peers = append $peers (printf "%d=%s" (add1 $index) (include "vestibule.nodeAddress" (list $ $pod))) }}
{{- end }}
{{- range $index, $pod := $pods }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-{{ $pod }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "vestibule.selector" (list $ "node") | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  {{- include "vestibule.claim" $ | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "vestibule.metadata" (list $ "restore" (print "restore-" $index)) | nindent 2 }}
spec:
  backoffLimit: 2
  template:
    {{- /* The volume is created where this pod runs, so it is placed like a node. */}}
    {{- include "vestibule.pod" (list $ "restore" $.Values.nodes) | nindent 4 }}
      restartPolicy: Never
      {{- with $backup.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      containers:
        - {{ include "vestibule.container" (list $ $.Values.nodes.resources) | indent 10 | trim }}
          args: [ctl, restore, --from, {{ quote $.Values.restore.from }}{{ if not $.Values.restore.pauseSales }}, --no-pause-sales{{ end }}{{ if $.Values.restore.discardLaterOrders }}, --discard-later-orders{{ end }}]
          env:
            {{- $variables := dict
              "VESTIBULE_BACKUP_IDENTITY" (and $identity "/config/identity")
              "VESTIBULE_CLUSTER" $.Values.cluster.name
              "VESTIBULE_DATA" "/data/node"
              "VESTIBULE_NODE_ID" (add1 $index)
              "VESTIBULE_PEERS" (join "," $peers)
              "VESTIBULE_S3_USE_ROLE" $backup.useRole }}
            {{- include "vestibule.env" (list $ $variables $backup.env) | trim | nindent 12 }}
          {{- with $backup.envSecret }}
          envFrom: [{ secretRef: { name: {{ quote . }} } }]
          {{- end }}
          volumeMounts:
            - { name: data, mountPath: /data }
            {{- include "vestibule.mounts" $identity | nindent 12 }}
            {{- if $backup.existingClaim }}
            - { name: backups, mountPath: /backups, readOnly: true }
            {{- end }}
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: data-{{ $pod }} }
        {{- include "vestibule.volumes" (list $ "node" $identity) | nindent 8 }}
        {{- with $backup.existingClaim }}
        - name: backups
          persistentVolumeClaim: { claimName: {{ quote . }} }
        {{- end }}
{{- end }}
{{- else }}
{{- range (lookup "batch/v1" "Job" .Release.Namespace "").items }}
{{- if and (hasPrefix (printf "%s-restore-" (include "vestibule.name" $)) .metadata.name) (not (dig "status" "succeeded" 0 .)) }}
{{- fail (printf "the Job %s has not succeeded, so the nodes cannot start: wait for it, or read its log" .metadata.name) }}
{{- end }}
{{- end }}
{{- end }}
