{{- /* Only incoming traffic is restricted, because gateways, relays and backups call hosts that the chart cannot know. */ -}}
{{- if .Values.networkPolicy.enabled }}
# Selecting every pod of the release denies whatever no policy allows, such as the admin gateway's HTTP port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "vestibule.metadata" (list . "network" "default") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "vestibule.releaseSelector" . | nindent 6 }}
  policyTypes: [Ingress]
  {{- with .Values.networkPolicy.metricsFrom }}
  ingress:
    - from: {{ toJson . }}
      ports: [{ port: 9100 }]
  {{- end }}
---
# The release's labels are also on the pods of hooks and backups.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "vestibule.metadata" (list . "network" "node") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "vestibule.selector" (list . "node") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "vestibule.releaseSelector" . | nindent 14 }}
      ports: [{ port: 7100 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "vestibule.metadata" (list . "network" "gateway") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "vestibule.selector" (list . "gateway") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8080 }]
      {{- with .Values.networkPolicy.gatewaysFrom }}
      from: {{ toJson . }}
      {{- end }}
{{- end }}
