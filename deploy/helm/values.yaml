# See docs/operations/kubernetes.md.

# The prefix of all object names. By default the release's name, with `-vestibule` unless it contains that word.
fullnameOverride: ""

image:
  # No image is published. Build the Dockerfile, and push or load it where your cluster finds it.
  repository: vestibule
  # By default the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The base URL of links and forms. By default that of the Ingress, or else http://localhost:8080 for `kubectl port-forward`.
publicUrl: ""
# Internal hosts that organisers may use as webhook targets.
webhookHosts: []
clusterDomain: cluster.local
# Use "[::]" if pods have IPv6 addresses.
bindAddress: 0.0.0.0

log:
  # A filter, such as `info,vestibule_raft=debug`.
  filter: ""
  format: json

tracing:
  # OTLP over gRPC, such as http://jaeger.monitoring:4317.
  endpoint: ""
  sampleRatio: 0.01

cluster:
  # Stored with the data, so it cannot be changed.
  name: vestibule
  # The number of shards of a new cluster. `ctl groups` adds more.
  groups: 64
  # Founds the cluster on the first install. With Argo CD or `helm template`, set this to false after the first sync.
  init: true
  # Keeps images able to roll back until you run `ctl finalize-upgrade`.
  holdVersion: true

# For a broken release: skips the rollout check and all hooks that need a quorum. A node gets changes only when you delete its pod.
repair: false

# Fills the volumes of a new release from a backup. Nodes start once you upgrade with `from` empty again.
restore:
  # One backup file, as the backup job's log names it. It is read with the settings under `backup`.
  from: ""
  # A Secret whose key `identity` decrypts the backup.
  identitySecret: ""
  # Starts with online sales paused, until `ctl resume sales`. Otherwise seats that were sold after the backup can be sold again.
  pauseSales: true
  # Accepts a full backup that has a later log beside it. To keep those orders, restore the result of `ctl replay` instead.
  discardLaterOrders: false

nodes:
  # Change this only through Helm, whose hooks move the data. `kubectl scale` does not.
  replicas: 3
  persistence:
    # Kubernetes does not let these change after the install.
    size: 20Gi
    storageClass: ""
  # `required` gives each node its own machine, and leaves pods pending rather than crowding a zone.
  spread: preferred
  # The pause between two nodes of a rolling restart.
  minReadySeconds: 10
  resources:
    requests: { cpu: 500m, memory: 2Gi }
    limits: { memory: 2Gi }
  # Further variables from docs/reference/configuration.md, as in a container's `env`.
  env: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

gateways:
  # Used only without the autoscaler.
  replicas: 2
  autoscaling:
    enabled: true
    # An on-sale is faster than any autoscaler: turn it off beforehand, and set `replicas`.
    minReplicas: 2
    maxReplicas: 10
    cpuPercent: 60
  # The addresses from which the Ingress controller connects and those of your CDN, or `none`. While this is empty, only
  # guesses of codes, passwords and ticket links are limited per address.
  trustedProxies: []
  # Gives tickets away without payment.
  sandboxPayments: false
  # A Secret that is mounted at /config. Its key `config.toml` is the configuration file, with [payments] and [sign_in].
  configSecret: ""
  # How long a stopping gateway keeps serving, so that the load balancer can notice.
  shutdownDelaySeconds: 10
  # How long a new gateway is ready before an old one stops, for a load balancer with its own health checks.
  minReadySeconds: 0
  # This keeps gateways in their Service while no node answers. /health/serving removes them.
  readinessPath: /health/accepting
  service:
    type: ClusterIP
    port: 80
    annotations: {}
  spread: preferred
  resources:
    requests: { cpu: 500m, memory: 512Mi }
    limits: { memory: 2Gi }
  env: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

relays:
  replicas: 2
  # As for gateways, with [relay].
  configSecret: ""
  spread: preferred
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }
  env: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

# A private gateway with the operator certificate, for `kubectl exec … vestibule ctl` and the cluster's pages.
# It shares the other settings of the gateways.
admin:
  enabled: true
  resources:
    requests: { cpu: 50m, memory: 256Mi }
    limits: { memory: 1Gi }

# The pods that initialise, scale, back up and restore.
jobs:
  # Moving data can take this long. Give Helm at least the same --timeout.
  timeoutSeconds: 1800
  # The rollout check fails after this time, which includes pulling the image.
  checkTimeoutSeconds: 120
  # Verifying a backup loads each of its groups.
  resources:
    requests: { cpu: 50m, memory: 128Mi }
    limits: { memory: 2Gi }
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

ingress:
  enabled: false
  className: ""
  host: ""
  annotations: {}
  # The Secret with the host's certificate, unless the load balancer has its own.
  tlsSecret: ""

# Mutual TLS with the nodes.
tls:
  # generated:    Helm issues certificates for ten years, and reuses them. This needs `lookup`, which Argo CD lacks.
  # cert-manager: cert-manager issues and renews them, under a CA of their own.
  # existing:     you create NAME-node-tls, NAME-gateway-tls and NAME-operator-tls, each with ca.crt, tls.crt and tls.key.
  mode: generated
  # Another issuer for cert-manager. It must serve only this cluster, because DNS names grant roles.
  issuerRef: {}

networkPolicy:
  enabled: true
  # The peers that may reach the gateways. Empty means everybody.
  gatewaysFrom: []
  # The peers that may read metrics.
  metricsFrom:
    - namespaceSelector: {}

backup:
  enabled: false
  # Stores the log every second and a full backup every hour, instead of following `schedule`.
  continuous: false
  schedule: "17 * * * *"
  # s3://BUCKET/PREFIX/, or /backups/ with `existingClaim`.
  out: ""
  # A PersistentVolumeClaim that is mounted at /backups.
  existingClaim: ""
  # A Secret with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and optionally AWS_ENDPOINT_URL.
  envSecret: ""
  # Uses the IAM role of this ServiceAccount, which you create, or of the machine, instead of an access key.
  useRole: false
  serviceAccountName: ""
  # Public age keys.
  encryptTo: []
  # Allows `continuous` without a key.
  unencrypted: false
  keep: 24
  keepDays: 30
  env: []

monitoring:
  # These two need the Prometheus Operator.
  serviceMonitor: false
  rules: false
  # A ConfigMap for Grafana's sidecar.
  dashboard: false
  # The labels by which your Prometheus selects them.
  labels: {}
  interval: 15s

# With OpenShift, set the three ids to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }

# Further manifests of the release.
extraObjects: []
