{{- $monitoring := .Values.monitoring }}
{{- $labels := "" }}
{{- with $monitoring.labels }}{{ $labels = toYaml . | nindent 4 }}{{ end }}
{{- if $monitoring.serviceMonitor }}
{{- /* The admin gateway also polls payments and sends refunds. Its own job keeps it from counting as a gateway for buyers. */}}
{{- range $component := list "node" "gateway" "relay" (ternary "admin" "" .Values.admin.enabled) | compact }}
{{- $metadata := include "vestibule.metadata" (list $ (print $component "-metrics")) }}
---
apiVersion: v1
kind: Service
metadata:
  {{- $metadata | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "vestibule.selector" (list $ $component) | nindent 4 }}
  ports:
    - { name: metrics, port: 9100, targetPort: metrics }
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- $metadata | nindent 2 }}
  {{- $labels }}
spec:
  selector:
    matchLabels:
      {{- include "vestibule.selector" (list $ (print $component "-metrics")) | nindent 6 }}
  endpoints:
    - port: metrics
      interval: {{ $monitoring.interval }}
      # The rules and the dashboard select by this label.
      relabelings:
        - { action: replace, targetLabel: job, replacement: vestibule-{{ $component }} }
{{- end }}
{{- end }}
{{- if $monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "vestibule.metadata" (list . "monitoring" "alerts") | nindent 2 }}
  {{- $labels }}
spec:
  {{- .Files.Get "files/alerts.yml" | nindent 2 }}
  {{- if and .Values.backup.enabled .Values.backup.continuous }}
    - name: vestibule-continuous-backup
      rules:
        - alert: VestibuleArchiveMissing
          expr: absent(vestibule_node_archive_lag_seconds{namespace="{{ .Release.Namespace }}"})
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: Continuous backup is enabled, but no node has heard from it.
            runbook_url: docs/operations/backup.md#continuous-backup-is-behind
  {{- end }}
{{- end }}
{{- if $monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "vestibule.metadata" (list . "monitoring" "dashboard") | nindent 2 }}
    grafana_dashboard: "1"
data:
  vestibule.json: {{ .Files.Get "files/dashboard.json" | quote }}
{{- end }}
