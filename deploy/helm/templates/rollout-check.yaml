{{- /*
Refuses a change of the nodes' pods while stopping one is unsafe. The Job runs the new image, so it also fails if that does not start.

Argo CD and rollbacks render without seeing the cluster. A hook therefore learns whether it is needed when its pod starts:
from the keys of this ConfigMap, which at that time still describes the previous revision.
*/ -}}
{{- $podKey := print "pod-" (include "vestibule.nodePod" . | fromYaml | toJson | sha256sum | trunc 16) }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "vestibule.metadata" (list . "rollout" "applied") | nindent 2 }}
data:
  installed: "true"
  nodes-{{ int .Values.nodes.replicas }}: "true"
  {{- /* A repair restarts no pod, so the rollout that follows it must be checked. */}}
  {{- if not .Values.repair }}
  {{ $podKey }}: "true"
  {{- end }}

{{- if not (or .Values.restore.from .Values.repair) }}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (print (include "vestibule.name" .) "-node") }}
{{- $hasNoCluster := or (include "vestibule.isFounding" .) (eq 0 (dig "spec" "replicas" 1 $set | int)) }}
{{- $order := include "vestibule.nodeNames" (list . .Values.nodes.replicas) | splitList "," | reverse }}
{{- include "vestibule.hook" (list . (dict
  "name" "rollout-check"
  "events" (ternary "pre-upgrade,pre-rollback" "pre-rollback" (not $hasNoCluster))
  "weight" -1
  "args" (concat (list "ok-to-stop" "--rollout" "--wait" "10") $order)
  "deadline" (.Values.jobs.checkTimeoutSeconds | default 120)
  "unless" (list "applied" $podKey))) }}
{{- end }}
