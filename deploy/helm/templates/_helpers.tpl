{{/* Names, labels and addresses. Templates that take a list expect the root context first. */}}

{{/* At most 40 characters, which leaves room for the suffixes that controllers add. */}}
{{- define "vestibule.name" -}}
{{- $default := ternary .Release.Name (printf "%s-vestibule" .Release.Name) (contains "vestibule" .Release.Name) -}}
{{- $name := .Values.fullnameOverride | default $default -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,39}$" $name) -}}
{{- fail (printf "invalid name %q: set fullnameOverride to at most 40 lower-case letters, digits and hyphens, beginning with a letter" $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{- define "vestibule.releaseSelector" -}}
app.kubernetes.io/name: vestibule
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/* (list $ COMPONENT) */}}
{{- define "vestibule.selector" -}}
{{ include "vestibule.releaseSelector" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end -}}

{{/* (list $ COMPONENT [SUFFIX]): an object's name, namespace and labels. The suffix defaults to the component. */}}
{{- define "vestibule.metadata" -}}
{{- $ := first . -}}
name: {{ include "vestibule.name" $ }}-{{ last . }}
namespace: {{ $.Release.Namespace | quote }}
labels:
  {{- include "vestibule.selector" (list $ (index . 1)) | nindent 2 }}
  app.kubernetes.io/version: {{ $.Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ $.Release.Service }}
{{- end -}}

{{/* (list $ COUNT): the names of the first nodes, separated by commas. */}}
{{- define "vestibule.nodeNames" -}}
{{- $name := include "vestibule.name" (first .) -}}
{{- range $index := until (int (last .)) }}{{ if $index }},{{ end }}{{ $name }}-node-{{ $index }}{{ end -}}
{{- end -}}

{{/* (list $ POD) */}}
{{- define "vestibule.nodeAddress" -}}
{{- $ := first . -}}
{{ last . }}.{{ include "vestibule.name" $ }}-node.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}:7100
{{- end -}}

{{/* The seeds are always the first three nodes, so that scaling restarts no pod. */}}
{{- define "vestibule.seeds" -}}
{{- range $index, $pod := include "vestibule.nodeNames" (list . 3) | splitList "," -}}
{{ if $index }},{{ end }}{{ include "vestibule.nodeAddress" (list $ $pod) }}
{{- end -}}
{{- end -}}

{{- define "vestibule.publicUrl" -}}
{{- .Values.publicUrl | default (ternary (printf "https://%s" .Values.ingress.host) "http://localhost:8080" .Values.ingress.enabled) -}}
{{- end -}}

{{/* Not empty if this release founds the cluster: on an install, and on upgrades until the init job has succeeded. */}}
{{- define "vestibule.isFounding" -}}
{{- if and .Values.cluster.init (not .Values.restore.from) -}}
{{- if .Release.IsInstall }}true{{ end -}}
{{- range (lookup "batch/v1" "Job" .Release.Namespace "").items -}}
{{- if and (hasPrefix (printf "%s-init-" (include "vestibule.name" $)) .metadata.name) (not (dig "status" "succeeded" 0 .)) }}true{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Not empty if chart 0.4.0 is installed. It left the nodes' `rollingUpdate` to the API server's default. `OnDelete` forbids that
field, and Helm can remove it only after an upgrade that has set it.
*/}}
{{- define "vestibule.isFromOldChart" -}}
{{- $name := include "vestibule.name" . -}}
{{- if and (lookup "apps/v1" "StatefulSet" .Release.Namespace (print $name "-node")) (not (lookup "v1" "ConfigMap" .Release.Namespace (print $name "-applied"))) }}true{{ end -}}
{{- end -}}
