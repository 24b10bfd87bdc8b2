{{- define "vestibule.nodePod" -}}
{{- include "vestibule.pod" (list . "node" .Values.nodes) }}
  terminationGracePeriodSeconds: 60
  containers:
    - {{ include "vestibule.container" (list . .Values.nodes.resources) | indent 6 | trim }}
      args: [node]
      env:
        - name: VESTIBULE_NODE_NAME
          valueFrom:
            fieldRef: { fieldPath: metadata.name }
        # From 1.35 on, Kubernetes copies this label from the machine. Otherwise it is empty, which means no zone.
        - name: VESTIBULE_ZONE
          valueFrom:
            fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" }
        {{- $variables := merge (include "vestibule.serverVariables" . | fromYaml) (dict
          "VESTIBULE_ADVERTISE" (include "vestibule.nodeAddress" (list . "$(VESTIBULE_NODE_NAME)"))
          "VESTIBULE_CLUSTER" .Values.cluster.name
          "VESTIBULE_DATA" "/data/node"
          "VESTIBULE_GROUPS" (int .Values.cluster.groups)
          "VESTIBULE_HOLD_CLUSTER_VERSION" .Values.cluster.holdVersion
          "VESTIBULE_LISTEN" (printf "%s:7100" .Values.bindAddress)
          "VESTIBULE_METRICS" (printf "%s:9100" .Values.bindAddress)
          "VESTIBULE_SEEDS" (include "vestibule.seeds" .)) }}
        {{- include "vestibule.env" (list . $variables .Values.nodes.env) | trim | nindent 8 }}
      ports:
        - { name: cluster, containerPort: 7100 }
        - { name: metrics, containerPort: 9100 }
      {{- include "vestibule.probes" (list "metrics" "/health/caught-up") | nindent 6 }}
      volumeMounts:
        - { name: data, mountPath: /data }
        {{- include "vestibule.mounts" "" | nindent 8 }}
  volumes:
    {{- include "vestibule.volumes" (list . "node" "") | nindent 4 }}
{{- end -}}

{{- $name := include "vestibule.name" . -}}
apiVersion: v1
kind: Service
metadata:
  {{- include "vestibule.metadata" (list . "node") | nindent 2 }}
spec:
  clusterIP: None
  # Nodes become ready only after they have found each other.
  publishNotReadyAddresses: true
  selector:
    {{- include "vestibule.selector" (list . "node") | nindent 4 }}
  ports:
    - { name: cluster, port: 7100, targetPort: cluster }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "vestibule.metadata" (list . "node") | nindent 2 }}
spec:
  serviceName: {{ $name }}-node
  replicas: {{ ternary 0 (int .Values.nodes.replicas) (not (empty .Values.restore.from)) }}
  # A quorum needs several nodes at once. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  {{- if and .Values.repair (not (include "vestibule.isFromOldChart" .)) }}
  updateStrategy: { type: OnDelete }
  {{- else }}
  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: {{ if .Values.repair }}{{ int .Values.nodes.replicas }}{{ else }}0{{ end }} } }
  {{- end }}
  minReadySeconds: {{ int .Values.nodes.minReadySeconds }}
  # With `Delete`, a mere `kubectl scale --replicas 0` would destroy the cluster. scaling.yaml deletes unused volumes.
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels:
      {{- include "vestibule.selector" (list . "node") | nindent 6 }}
  template:
    {{- include "vestibule.nodePod" . | nindent 4 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec:
        {{- include "vestibule.claim" . | nindent 8 }}
---
{{ include "vestibule.disruptionBudget" (list . "node") }}
