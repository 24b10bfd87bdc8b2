# A small cluster for kind or minikube, whose sandbox gives tickets away. Never use these values in production.
cluster:
  groups: 8
  holdVersion: false
nodes:
  persistence: { size: 2Gi }
  minReadySeconds: 0
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }
gateways:
  replicas: 1
  autoscaling: { enabled: false }
  sandboxPayments: true
  shutdownDelaySeconds: 1
  resources:
    requests: { cpu: 100m, memory: 128Mi }
relays:
  replicas: 1
  resources:
    requests: { cpu: 50m, memory: 128Mi }
