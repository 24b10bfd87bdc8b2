{{- /*
This Job is no hook: `helm install --wait` runs hooks only once the nodes are ready, and they are ready only after `ctl init`.
Later upgrades delete it, so that nodes which have lost their volumes never found a second cluster.
*/ -}}
{{- if include "vestibule.isFounding" . }}
{{- $spec := include "vestibule.ctlJob" (list . (dict "name" "init" "args" (list "init"))) }}
{{- /* A Job cannot be changed or restarted, so each revision and each spec has its own. */}}
{{- $id := print $spec .Release.Revision | sha256sum | trunc 8 }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "vestibule.metadata" (list . "init" (print "init-" $id)) | nindent 2 }}
spec:
  {{- $spec | nindent 2 }}
{{- end }}
