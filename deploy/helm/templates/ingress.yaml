{{- if .Values.ingress.enabled }}
{{- $ingress := .Values.ingress }}
{{- if not .Values.gateways.trustedProxies }}
{{- fail "gateways.trustedProxies must list the addresses of the Ingress controller, so that requests are limited per IP address" }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "vestibule.metadata" (list . "gateway") | nindent 2 }}
  {{- with $ingress.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $ingress.tlsSecret }}
  tls:
    - hosts: [{{ quote $ingress.host }}]
      secretName: {{ quote . }}
  {{- end }}
  rules:
    - host: {{ required "ingress.host is required for an Ingress" $ingress.host | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "vestibule.name" . }}-gateway
                port: { number: {{ int .Values.gateways.service.port }} }
{{- end }}
