{{- /* (list $ COMPONENT CERTIFICATE RESOURCES PUBLIC_URL): the template of a gateway's pod. */ -}}
{{- define "vestibule.gatewayPod" -}}
{{- $ := first . -}}
{{- $gateways := $.Values.gateways -}}
{{- /* The admin's next pod starts beside its last one. */ -}}
{{ include "vestibule.pod" (list $ (index . 1) (ternary (omit $gateways "spread") $gateways (eq (index . 1) "admin"))) }}
  # After the delay, open requests have 20 seconds.
  terminationGracePeriodSeconds: {{ add $gateways.shutdownDelaySeconds 30 }}
  containers:
    - {{ include "vestibule.container" (list $ (index . 3)) | indent 6 | trim }}
      args: [gateway]
      env:
        {{- $variables := merge (include "vestibule.serverVariables" $ | fromYaml) (dict
          "VESTIBULE_CONFIG" (and $gateways.configSecret "/config/config.toml")
          "VESTIBULE_GATEWAY_METRICS" (printf "%s:9100" $.Values.bindAddress)
          "VESTIBULE_HTTP" (printf "%s:8080" $.Values.bindAddress)
          "VESTIBULE_NODES" (include "vestibule.seeds" $)
          "VESTIBULE_PUBLIC_URL" (last .)
          "VESTIBULE_SANDBOX_PAYMENTS" $gateways.sandboxPayments
          "VESTIBULE_SHUTDOWN_DELAY" (int $gateways.shutdownDelaySeconds)
          "VESTIBULE_TRUSTED_PROXIES" (join "," $gateways.trustedProxies)
          "VESTIBULE_WEBHOOK_HOSTS" (join "," $.Values.webhookHosts)) }}
        {{- include "vestibule.env" (list $ $variables $gateways.env) | trim | nindent 8 }}
      ports:
        - { name: http, containerPort: 8080 }
        - { name: metrics, containerPort: 9100 }
      {{- include "vestibule.probes" (list "http" ($gateways.readinessPath | default "/health/accepting")) | nindent 6 }}
      volumeMounts:
        {{- include "vestibule.mounts" $gateways.configSecret | nindent 8 }}
  volumes:
    {{- include "vestibule.volumes" (list $ (index . 2) $gateways.configSecret) | nindent 4 }}
{{- end -}}

{{- $gateways := .Values.gateways -}}
# This Service has no metrics port, so neither an Ingress nor a load balancer can publish it.
apiVersion: v1
kind: Service
metadata:
  {{- include "vestibule.metadata" (list . "gateway") | nindent 2 }}
  {{- with $gateways.service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ $gateways.service.type }}
  {{- if ne $gateways.service.type "ClusterIP" }}
  # Preserves the buyers' addresses for rate limiting.
  externalTrafficPolicy: Local
  {{- end }}
  selector:
    {{- include "vestibule.selector" (list . "gateway") | nindent 4 }}
  ports:
    - { name: http, port: {{ int $gateways.service.port }}, targetPort: http }
{{- /* During a restore there are no nodes, so gateways could not become ready. */}}
{{- if not .Values.restore.from }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "vestibule.metadata" (list . "gateway") | nindent 2 }}
spec:
  {{- if not $gateways.autoscaling.enabled }}
  replicas: {{ int $gateways.replicas }}
  {{- end }}
  minReadySeconds: {{ int $gateways.minReadySeconds }}
  strategy:
    rollingUpdate: { maxUnavailable: {{ ternary 1 0 (eq $gateways.spread "required") }}, maxSurge: 1 }
  selector:
    matchLabels:
      {{- include "vestibule.selector" (list . "gateway") | nindent 6 }}
  template:
    {{- include "vestibule.gatewayPod" (list . "gateway" "gateway" $gateways.resources (include "vestibule.publicUrl" .)) | nindent 4 }}
---
{{ include "vestibule.disruptionBudget" (list . "gateway") }}
{{- if $gateways.autoscaling.enabled }}
{{- if gt (int $gateways.autoscaling.minReplicas) (int $gateways.autoscaling.maxReplicas) }}
{{- fail "gateways.autoscaling.minReplicas must not exceed maxReplicas: raise both" }}
{{- end }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  {{- include "vestibule.metadata" (list . "gateway") | nindent 2 }}
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: {{ include "vestibule.name" . }}-gateway }
  minReplicas: {{ int $gateways.autoscaling.minReplicas }}
  maxReplicas: {{ int $gateways.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: {{ int $gateways.autoscaling.cpuPercent }} }
  behavior:
    # Waiting buyers use connections but little processor time, and a stopping gateway makes them all reconnect.
    scaleDown:
      stabilizationWindowSeconds: 1800
      policies: [{ type: Pods, value: 1, periodSeconds: 120 }]
{{- end }}
{{- if .Values.admin.enabled }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "vestibule.metadata" (list . "admin") | nindent 2 }}
spec:
  replicas: 1
  # The old pod stays until a new one works, so that a broken release leaves `ctl` available.
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels:
      {{- include "vestibule.selector" (list . "admin") | nindent 6 }}
  template:
    {{- include "vestibule.gatewayPod" (list . "admin" "operator" .Values.admin.resources "http://localhost:8081") | nindent 4 }}
{{- end }}
{{- end }}
