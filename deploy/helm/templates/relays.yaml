{{- if not .Values.restore.from }}
{{- $relays := .Values.relays -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "vestibule.metadata" (list . "relay") | nindent 2 }}
spec:
  replicas: {{ int $relays.replicas }}
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels:
      {{- include "vestibule.selector" (list . "relay") | nindent 6 }}
  template:
    {{- include "vestibule.pod" (list . "relay" $relays) | nindent 4 }}
      containers:
        - {{ include "vestibule.container" (list . $relays.resources) | indent 10 | trim }}
          args: [relay]
          env:
            {{- $variables := merge (include "vestibule.serverVariables" . | fromYaml) (dict
              "VESTIBULE_CONFIG" (and $relays.configSecret "/config/config.toml")
              "VESTIBULE_METRICS" (printf "%s:9100" .Values.bindAddress)
              "VESTIBULE_NODES" (include "vestibule.seeds" .)
              "VESTIBULE_PUBLIC_URL" (include "vestibule.publicUrl" .)
              "VESTIBULE_WEBHOOK_HOSTS" (join "," .Values.webhookHosts)) }}
            {{- include "vestibule.env" (list . $variables $relays.env) | trim | nindent 12 }}
          ports:
            - { name: metrics, containerPort: 9100 }
          {{- include "vestibule.probes" (list "metrics" "/health/ready") | nindent 10 }}
          volumeMounts:
            {{- include "vestibule.mounts" $relays.configSecret | nindent 12 }}
      volumes:
        {{- include "vestibule.volumes" (list . "gateway" $relays.configSecret) | nindent 8 }}
---
{{ include "vestibule.disruptionBudget" (list . "relay") }}
{{- end }}
