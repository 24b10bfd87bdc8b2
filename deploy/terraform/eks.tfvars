# Amazon EKS in three zones, with the AWS Load Balancer Controller, the EBS CSI driver and a storage class `gp3`.
# Put in your own repository, host, network, bucket and age key, and create the three Secrets.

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
      "alb.ingress.kubernetes.io/healthcheck-path" = "/health/serving"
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
