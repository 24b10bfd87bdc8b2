# Amazon EKS in three zones, with the AWS Load Balancer Controller, the EBS CSI driver and a storage class `gp3`.
# Put in your own repository, host, network, bucket and age key, and create the three Secrets.
#
# Turn on the controller's readiness gate first. Without it, a rollout can stop the old gateways before the load balancer
# uses a new one. Pods get the gate once the Ingress exists, so from the first upgrade on.
#
#   kubectl create namespace vestibule
#   kubectl label namespace vestibule elbv2.k8s.aws/pod-readiness-gate-inject=enabled

image_repository = "ACCOUNT.dkr.ecr.REGION.amazonaws.com/vestibule"

values = {
  nodes = {
    spread      = "required"
    persistence = { storageClass = "gp3" }
  }
  gateways = {
    configSecret = "gateway-config"
    # The subnets of the load balancer.
    trustedProxies = ["10.0.0.0/16"]
    # The load balancer takes a while to deregister a pod.
    shutdownDelaySeconds = 30
    # It also takes a while to use a new one.
    minReadySeconds = 30
    # It keeps idle connections for 60 seconds.
    env = [{ name = "VESTIBULE_IDLE_TIMEOUT", value = "75" }]
  }
  relays = { configSecret = "relay-config" }
  ingress = {
    enabled   = true
    className = "alb"
    # The controller finds this host's certificate in ACM.
    host = "tickets.example"
    annotations = {
      "alb.ingress.kubernetes.io/scheme"           = "internet-facing"
      "alb.ingress.kubernetes.io/target-type"      = "ip"
      "alb.ingress.kubernetes.io/listen-ports"     = "[{\"HTTP\": 80}, {\"HTTPS\": 443}]"
      "alb.ingress.kubernetes.io/ssl-redirect"     = "443"
      "alb.ingress.kubernetes.io/healthcheck-path" = "/health/accepting"
    }
  }
  networkPolicy = { gatewaysFrom = [{ ipBlock = { cidr = "10.0.0.0/16" } }] }
  backup = {
    enabled   = true
    out       = "s3://BUCKET/tickets/"
    envSecret = "backup-credentials"
    encryptTo = ["age1yourpublickey"]
  }
}
