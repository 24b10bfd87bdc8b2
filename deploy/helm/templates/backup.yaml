{{- /* A restored release first has no nodes to back up. */ -}}
{{- if and .Values.backup.enabled (not .Values.restore.from) }}
{{- $backup := .Values.backup }}
{{- if not (or (hasPrefix "s3://" $backup.out) (and $backup.existingClaim (hasPrefix "/backups/" $backup.out))) }}
{{- fail "backup.out must be s3://BUCKET/PREFIX/, or /backups/ with backup.existingClaim" }}
{{- end }}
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
        {{- include "vestibule.pod" (list . "backup" .Values.jobs) | nindent 8 }}
          restartPolicy: Never
          containers:
            - {{ include "vestibule.container" (list . .Values.jobs.resources) | indent 14 | trim }}
              args: [ctl, backup{{ range $backup.encryptTo }}, --encrypt-to, {{ quote . }}{{ end }}]
              env:
                {{- $variables := dict
                  "VESTIBULE_BACKUP_KEEP" (int $backup.keep)
                  "VESTIBULE_BACKUP_KEEP_DAYS" (int $backup.keepDays)
                  "VESTIBULE_BACKUP_OUT" $backup.out
                  "VESTIBULE_NODES" (include "vestibule.seeds" .) }}
                {{- include "vestibule.env" (list . $variables $backup.env) | trim | nindent 16 }}
              {{- with $backup.envSecret }}
              envFrom: [{ secretRef: { name: {{ quote . }} } }]
              {{- end }}
              volumeMounts:
                {{- include "vestibule.mounts" "" | nindent 16 }}
                {{- if $backup.existingClaim }}
                - { name: backups, mountPath: /backups }
                {{- end }}
          volumes:
            {{- include "vestibule.volumes" (list . "operator" "") | nindent 12 }}
            {{- with $backup.existingClaim }}
            - name: backups
              persistentVolumeClaim: { claimName: {{ quote . }} }
            {{- end }}
{{- end }}
