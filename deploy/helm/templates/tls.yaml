{{- /* The pods of a StatefulSet share their Secrets, so one wildcard certificate names all nodes, including later ones. */ -}}
{{- $roles := dict "node" (list "node.vestibule" "*.node.vestibule") "gateway" (list "gateway.vestibule") "operator" (list "operator.vestibule") }}
{{- $name := include "vestibule.name" . }}

{{- if eq .Values.tls.mode "generated" }}
{{- $stored := (lookup "v1" "Secret" .Release.Namespace (print $name "-ca")).data }}
{{- $ca := dict }}
{{- if $stored }}
{{- $ca = buildCustomCert (get $stored "tls.crt") (get $stored "tls.key") }}
{{- else }}
{{- $ca = genCAWithKey (print $name " CA") 3650 (genPrivateKey "ecdsa") }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "vestibule.metadata" (list . "tls" "ca") | nindent 2 }}
type: kubernetes.io/tls
data:
  tls.crt: {{ b64enc $ca.Cert }}
  tls.key: {{ b64enc $ca.Key }}
{{- range $role, $dnsNames := $roles }}
{{- $data := (lookup "v1" "Secret" $.Release.Namespace (printf "%s-%s-tls" $name $role)).data | default dict }}
{{- if ne (get $data "ca.crt") (b64enc $ca.Cert) }}
{{- $issued := genSignedCertWithKey (first $dnsNames) nil $dnsNames 3650 $ca (genPrivateKey "ecdsa") }}
{{- $data = dict "ca.crt" (b64enc $ca.Cert) "tls.crt" (b64enc $issued.Cert) "tls.key" (b64enc $issued.Key) }}
{{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "vestibule.metadata" (list $ "tls" (print $role "-tls")) | nindent 2 }}
type: kubernetes.io/tls
data: {{ toJson $data }}
{{- end }}

{{- else if eq .Values.tls.mode "cert-manager" }}
{{- if not .Values.tls.issuerRef }}
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  {{- include "vestibule.metadata" (list . "tls" "self-signed") | nindent 2 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "vestibule.metadata" (list . "tls" "ca") | nindent 2 }}
spec:
  isCA: true
  commonName: {{ $name }} CA
  secretName: {{ $name }}-ca
  duration: 87600h
  # With the same key, certificates from before and after the CA's renewal trust each other.
  privateKey: { algorithm: ECDSA, size: 256, rotationPolicy: Never }
  issuerRef: { kind: Issuer, name: {{ $name }}-self-signed }
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  {{- include "vestibule.metadata" (list . "tls" "ca") | nindent 2 }}
spec:
  ca: { secretName: {{ $name }}-ca }
{{- end }}
{{- range $role, $dnsNames := $roles }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "vestibule.metadata" (list $ "tls" $role) | nindent 2 }}
spec:
  secretName: {{ $name }}-{{ $role }}-tls
  commonName: {{ first $dnsNames }}
  dnsNames: {{ toJson $dnsNames }}
  usages: [digital signature, client auth{{ if eq $role "node" }}, server auth{{ end }}]
  # The renewal comes well before the warnings, which start 30 days before expiry.
  duration: 4320h
  renewBefore: 1440h
  privateKey: { algorithm: ECDSA, size: 256, rotationPolicy: Always }
  issuerRef: {{ $.Values.tls.issuerRef | default (dict "kind" "Issuer" "name" (print $name "-ca")) | toJson }}
{{- end }}
{{- end }}
