{{/* The pod of the CronJob, or of the Deployment for continuous backup. */}}
{{- define "vestibule.backupPod" -}}
{{- $backup := .Values.backup }}
{{- include "vestibule.pod" (list . "backup" .Values.jobs) }}
  restartPolicy: {{ if $backup.continuous }}Always{{ else }}Never{{ end }}
  {{- with $backup.serviceAccountName }}
  serviceAccountName: {{ quote . }}
  {{- end }}
  containers:
    - {{ include "vestibule.container" (list . .Values.jobs.resources) | indent 6 | trim }}
      args: [ctl, backup{{ if $backup.continuous }}, --follow{{ end }}{{ range $backup.encryptTo }}, --encrypt-to, {{ quote . }}{{ end }}]
      env:
        {{- $variables := dict
          "VESTIBULE_BACKUP_KEEP" (int $backup.keep)
          "VESTIBULE_BACKUP_KEEP_DAYS" (int $backup.keepDays)
          "VESTIBULE_BACKUP_OUT" $backup.out
          "VESTIBULE_BACKUP_UNENCRYPTED" $backup.unencrypted
          "VESTIBULE_NODES" (include "vestibule.seeds" .)
          "VESTIBULE_S3_USE_ROLE" $backup.useRole }}
        {{- include "vestibule.env" (list . $variables $backup.env) | trim | nindent 8 }}
      {{- with $backup.envSecret }}
      envFrom: [{ secretRef: { name: {{ quote . }} } }]
      {{- end }}
      volumeMounts:
        {{- include "vestibule.mounts" "" | nindent 8 }}
        {{- if $backup.existingClaim }}
        - { name: backups, mountPath: /backups }
        {{- end }}
  volumes:
    {{- include "vestibule.volumes" (list . "operator" "") | nindent 4 }}
    {{- with $backup.existingClaim }}
    - name: backups
      persistentVolumeClaim: { claimName: {{ quote . }} }
    {{- end }}
{{- end -}}

{{- /* A restored release first has no nodes to back up. */ -}}
{{- if and .Values.backup.enabled (not .Values.restore.from) }}
{{- $backup := .Values.backup }}
{{- if not (or (hasPrefix "s3://" $backup.out) (and $backup.existingClaim (hasPrefix "/backups/" $backup.out))) }}
{{- fail "backup.out must be s3://BUCKET/PREFIX/, or /backups/ with backup.existingClaim" }}
{{- end }}
{{- if $backup.continuous }}
{{- if not (or $backup.encryptTo $backup.unencrypted) }}
{{- fail "backup.continuous needs backup.encryptTo, or backup.unencrypted" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "vestibule.metadata" (list . "backup") | nindent 2 }}
spec:
  replicas: 1
  # The nodes keep the log meanwhile, and a claim may not be mountable twice.
  strategy: { type: Recreate }
  selector:
    matchLabels:
      {{- include "vestibule.selector" (list . "backup") | nindent 6 }}
  template:
    {{- include "vestibule.backupPod" . | nindent 4 }}
{{- else }}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "vestibule.metadata" (list . "backup") | nindent 2 }}
spec:
  schedule: {{ quote $backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A backup that hangs would prevent all later ones.
      activeDeadlineSeconds: {{ int .Values.jobs.timeoutSeconds }}
      template:
        {{- include "vestibule.backupPod" . | nindent 8 }}
{{- end }}
{{- end }}
