{{- /*
The hooks that follow `nodes.replicas`. A change runs these steps, and stops at the first that fails:

1. `ctl retain-nodes` moves the data off the nodes that will go, and removes them from the cluster.
2. The StatefulSet changes.
3. The claims of the removed nodes are deleted, and `ctl rebalance` waits until new nodes have their share.

A claim is deleted only in an upgrade in which step 1 has succeeded. rollout-check.yaml explains `unless`.
*/ -}}

{{- if not .Values.restore.from }}
{{- $set := printf "%s-node" (include "vestibule.name" .) }}
{{- $wanted := int .Values.nodes.replicas }}
{{- $names := include "vestibule.nodeNames" (list . $wanted) }}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace $set | dig "spec" "replicas" 0 | int }}
{{- /* Even an empty list is a map with keys, unless `lookup` has no cluster to ask. */}}
{{- $claims := lookup "v1" "PersistentVolumeClaim" .Release.Namespace "" }}
{{- $staying := min $running $wanted }}

{{- /* Step 1 needs a quorum, so it is left out where it is known to be needless: an upgrade may be what repairs the cluster. */}}
{{- $mustDrain := false }}
{{- if and .Values.repair (gt $running $wanted) }}
{{- fail (printf "a repair moves no data, so nodes.replicas must stay at %d" $running) }}
{{- end }}
{{- $isFounding := include "vestibule.isFounding" . }}
{{- if not (and $claims (or .Values.repair $isFounding)) }}
{{- if not $claims }}
{{- $mustDrain = true }}
{{- $staying = $wanted }}
{{- else if ge $running 3 }}
{{- $mustDrain = gt $running $wanted }}
{{- range $claims.items }}
{{- $ordinal := trimPrefix (printf "data-%s-" $set) .metadata.name }}
{{- if and (ne $ordinal .metadata.name) (regexMatch "^[0-9]+$" $ordinal) (ge (atoi $ordinal) $staying) }}
{{- $mustDrain = true }}
---
# Helm deletes the existing claim before it creates this one, and this one afterwards. It never gets a volume.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .metadata.name }}
  namespace: {{ $.Release.Namespace | quote }}
  annotations:
    # A claim that a rollback left behind must go before a new node starts on it.
    helm.sh/hook: {{ ternary "pre-upgrade" "post-upgrade" (lt (atoi $ordinal) $wanted) }}
    helm.sh/hook-weight: "1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: ""
  selector:
    matchLabels: { app.kubernetes.io/component: no-volume }
  resources:
    requests: { storage: "1" }
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- $countKey := printf "nodes-%d" $wanted }}
{{- if $mustDrain }}
{{- $args := list "retain-nodes" (include "vestibule.nodeNames" (list . $staying)) }}
{{- $unless := and (not $claims) (list "applied" $countKey) }}
{{- include "vestibule.hook" (list . (dict
  "component" "scaling" "name" "drain" "events" "pre-upgrade" "args" $args "unless" $unless "ifInstalled" $isFounding)) }}
{{- end }}
{{- /* A rollback runs the stored hooks of its target, which cannot know how many nodes there will be by then. */}}
{{- include "vestibule.hook" (list . (dict
  "component" "scaling" "name" "rollback" "events" "pre-rollback" "args" (list "retain-nodes" $names) "unless" (list "applied" $countKey))) }}

{{- /* Rebalancing needs every node. It runs until it has succeeded for this number of nodes, which the next hook records. */}}
{{- if not .Values.repair }}
{{- $after := "post-install,post-upgrade,post-rollback" }}
{{- $rebalance := dict "component" "scaling" "name" "rebalance" "events" $after "args" (list "rebalance" "--wait-for" $names) }}
{{- $unless := dict "unless" (list "balanced" $countKey) }}
{{- if or $isFounding (and $claims (ne $running $wanted)) }}
{{- include "vestibule.hook" (list . (merge (dict "events" "post-install,post-upgrade") $rebalance)) }}
{{- $rebalance = merge (dict "name" "rebalance-back" "events" "post-rollback") $rebalance }}
{{- end }}
{{- include "vestibule.hook" (list . (merge $unless $rebalance)) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "vestibule.metadata" (list . "scaling" "balanced") | nindent 2 }}
  annotations:
    helm.sh/hook: {{ $after }}
    helm.sh/hook-weight: "2"
    helm.sh/hook-delete-policy: before-hook-creation
data:
  installed: "true"
  {{ $countKey }}: "true"
{{- end }}
{{- end }}
