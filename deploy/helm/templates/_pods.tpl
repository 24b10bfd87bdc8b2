{{/* The parts that all pods share. */}}

{{/* (list $ COMPONENT SETTINGS): a pod's metadata, and the start of its spec. */}}
{{- define "vestibule.pod" -}}
{{- $ := first . -}}
{{- $selector := include "vestibule.selector" (list $ (index . 1)) -}}
{{- $settings := last . -}}
metadata:
  labels:
    {{- $selector | nindent 4 }}
  {{- with $settings.podAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  automountServiceAccountToken: false
  # The variables of service links could collide with the program's own.
  enableServiceLinks: false
  securityContext: {{ toJson $.Values.podSecurityContext }}
  {{- with $.Values.image.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ quote . }}
    {{- end }}
  {{- end }}
  {{- range $key := list "nodeSelector" "tolerations" "priorityClassName" }}
  {{- with get $settings $key }}
  {{ $key }}: {{ toJson . }}
  {{- end }}
  {{- end }}
  {{- with $settings.spread }}
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
      maxSkew: 1
      whenUnsatisfiable: {{ ternary "DoNotSchedule" "ScheduleAnyway" (eq . "required") }}
      labelSelector:
        matchLabels: {{ fromYaml $selector | toJson }}
  {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (fromYaml $selector)) }}
  affinity:
    podAntiAffinity:
      {{- if eq . "required" }}
      requiredDuringSchedulingIgnoredDuringExecution: [{{ toJson $term }}]
      {{- else }}
      preferredDuringSchedulingIgnoredDuringExecution: [{{ toJson (dict "weight" 100 "podAffinityTerm" $term) }}]
      {{- end }}
  {{- end }}
{{- end -}}

{{/* (list $ RESOURCES) */}}
{{- define "vestibule.container" -}}
{{- $ := first . -}}
name: vestibule
image: {{ printf "%s:%s" $.Values.image.repository ($.Values.image.tag | default $.Chart.AppVersion) | quote }}
imagePullPolicy: {{ $.Values.image.pullPolicy }}
resources: {{ toJson (last .) }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end -}}

{{/* (list $ VARIABLES EXTRA): the common variables and these, without empty ones. The user's EXTRA replace them. */}}
{{- define "vestibule.env" -}}
{{- $ := first . -}}
{{- $variables := merge (dict) (index . 1) (dict
  "VESTIBULE_LOG" $.Values.log.filter
  "VESTIBULE_LOG_FORMAT" $.Values.log.format
  "VESTIBULE_TLS_CA" "/tls/ca.crt"
  "VESTIBULE_TLS_CERT" "/tls/tls.crt"
  "VESTIBULE_TLS_KEY" "/tls/tls.key") -}}
{{- range last . }}{{ $_ := unset $variables .name }}{{ end -}}
{{- range $name, $value := $variables }}
{{- if $value }}
- { name: {{ $name }}, value: {{ toString $value | quote }} }
{{- end }}
{{- end }}
{{- range last . }}
- {{ toJson . }}
{{- end }}
{{- end -}}

{{/* The variables of nodes, gateways and relays, as YAML. */}}
{{- define "vestibule.serverVariables" -}}
VESTIBULE_INSECURE_METRICS: "true"
{{- with .Values.tracing.endpoint }}
VESTIBULE_OTLP_ENDPOINT: {{ quote . }}
VESTIBULE_TRACE_SAMPLE_RATIO: {{ quote $.Values.tracing.sampleRatio }}
{{- end }}
{{- end -}}

{{/* (list PORT READINESS_PATH). Liveness never depends on other pods, so a lost quorum restarts nothing. */}}
{{- define "vestibule.probes" -}}
startupProbe:
  httpGet: { port: {{ first . }}, path: /health/live }
  periodSeconds: 2
  failureThreshold: 150
livenessProbe:
  httpGet: { port: {{ first . }}, path: /health/live }
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: { port: {{ first . }}, path: {{ last . }} }
  periodSeconds: 3
  timeoutSeconds: 3
{{- end -}}

{{/* The mounts for "vestibule.volumes". The argument is the name of the configuration's Secret, or empty. */}}
{{- define "vestibule.mounts" -}}
- { name: tls, mountPath: /tls, readOnly: true }
- { name: tmp, mountPath: /tmp }
{{- if . }}
- { name: config, mountPath: /config, readOnly: true }
{{- end }}
{{- end -}}

{{/* (list $ CERTIFICATE CONFIG_SECRET) */}}
{{- define "vestibule.volumes" -}}
- name: tls
  secret: { secretName: {{ include "vestibule.name" (first .) }}-{{ index . 1 }}-tls, defaultMode: 288 }
- name: tmp
  emptyDir: {}
{{- with last . }}
- name: config
  secret: { secretName: {{ quote . }}, defaultMode: 288 }
{{- end }}
{{- end -}}

{{/*
(list $ JOB): the spec of a Job that runs `ctl` with JOB's `args`, which may be repeated. With a `deadline`, it is tried once.
With `unless`, a list of a ConfigMap's suffix and a key, it does nothing if that key exists.
With `ifInstalled`, it does nothing until an install has succeeded, because Argo CD renders every sync as an install.
*/}}
{{- define "vestibule.ctlJob" -}}
{{- $ := first . -}}
{{- $job := last . -}}
{{- $args := prepend $job.args "ctl" -}}
{{- if $job.ifInstalled }}{{ $args = concat $args (list "--skip-hook-without=APPLIED" "--skip-hook-without=BALANCED") }}{{ end -}}
{{- if $job.deadline -}}
backoffLimit: 0
activeDeadlineSeconds: {{ int $job.deadline }}
{{- else -}}
{{- $args = concat $args (list "--timeout-seconds" (toString (int $.Values.jobs.timeoutSeconds))) -}}
backoffLimit: 4
{{- end }}
template:
  {{- include "vestibule.pod" (list $ ($job.component | default $job.name) $.Values.jobs) | nindent 2 }}
    restartPolicy: Never
    containers:
      - {{ include "vestibule.container" (list $ $.Values.jobs.resources) | indent 8 | trim }}
        args: {{ toJson $args }}
        env:
          {{- include "vestibule.env" (list $ (dict "VESTIBULE_NODES" (include "vestibule.seeds" $)) list) | trim | nindent 10 }}
          {{- if $job.ifInstalled }}
          {{- /* A failed install leaves only the first of these ConfigMaps, and an uninstall only the second. */}}
          {{- range list "applied" "balanced" }}
          - name: {{ upper . }}
            valueFrom:
              configMapKeyRef: { name: {{ include "vestibule.name" $ }}-{{ . }}, key: installed, optional: true }
          {{- end }}
          {{- end }}
          {{- with $job.unless }}
          - name: VESTIBULE_SKIP_HOOK
            valueFrom:
              configMapKeyRef: { name: {{ include "vestibule.name" $ }}-{{ first . }}, key: {{ last . }}, optional: true }
          {{- end }}
        volumeMounts:
          {{- include "vestibule.mounts" "" | nindent 10 }}
    volumes:
      {{- /* A hook that is skipped must start even if its Secret was deleted for this upgrade to replace it. */}}
      {{- $volumes := include "vestibule.volumes" (list $ "operator" "") | fromYamlArray }}
      {{- if $job.unless }}{{ $_ := set (first $volumes).secret "optional" true }}{{ end }}
      {{- toYaml $volumes | nindent 6 }}
{{- end -}}

{{/* (list $ JOB): such a Job as a hook, with JOB's `name`, `events` and `weight`. */}}
{{- define "vestibule.hook" }}
{{- $job := last . }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "vestibule.metadata" (list (first .) ($job.component | default $job.name) $job.name) | nindent 2 }}
  annotations:
    helm.sh/hook: {{ $job.events }}
    helm.sh/hook-weight: {{ $job.weight | default 0 | quote }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  {{- include "vestibule.ctlJob" . | nindent 2 }}
{{- end }}

{{/* The spec of a node's PersistentVolumeClaim. */}}
{{- define "vestibule.claim" -}}
accessModes: [ReadWriteOnce]
resources:
  requests: { storage: {{ quote .Values.nodes.persistence.size }} }
{{- with .Values.nodes.persistence.storageClass }}
storageClassName: {{ quote . }}
{{- end }}
{{- end -}}

{{/* (list $ COMPONENT): a budget that lets one pod be evicted at a time. */}}
{{- define "vestibule.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "vestibule.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "vestibule.selector" . | nindent 6 }}
{{- end -}}
