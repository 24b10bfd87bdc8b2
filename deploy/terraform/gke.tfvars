# A regional GKE cluster, with Google's load balancer and a managed certificate.
# Put in your own repository, host, static address, bucket and age key, and create the three Secrets.

image_repository = "REGION-docker.pkg.dev/PROJECT/REPOSITORY/vestibule"

values = {
  nodes = {
    spread      = "required"
    persistence = { storageClass = "premium-rwo" }
  }
  gateways = {
    configSecret = "gateway-config"
    # Google's proxies, and the static address, which the load balancer appends to X-Forwarded-For.
    trustedProxies = ["35.191.0.0/16", "130.211.0.0/22", "203.0.113.1"]
    # The load balancer takes a while to deregister a pod.
    shutdownDelaySeconds = 60
    # It keeps idle connections for 600 seconds.
    env = [{ name = "VESTIBULE_IDLE_TIMEOUT", value = "620" }]
    service = {
      annotations = {
        "cloud.google.com/neg"            = "{\"ingress\": true}"
        "cloud.google.com/backend-config" = "{\"default\": \"vestibule\"}"
      }
    }
  }
  relays = { configSecret = "relay-config" }
  ingress = {
    enabled = true
    host    = "tickets.example"
    annotations = {
      # GKE reads this annotation instead of the class name.
      "kubernetes.io/ingress.class"                 = "gce"
      "kubernetes.io/ingress.global-static-ip-name" = "tickets"
      "networking.gke.io/managed-certificates"      = "vestibule"
      "networking.gke.io/v1beta1.FrontendConfig"    = "vestibule"
    }
  }
  networkPolicy = {
    gatewaysFrom = [{ ipBlock = { cidr = "35.191.0.0/16" } }, { ipBlock = { cidr = "130.211.0.0/22" } }]
  }
  backup = {
    enabled = true
    # Cloud Storage speaks S3's protocol, with an HMAC key in the Secret.
    out       = "s3://BUCKET/tickets/"
    envSecret = "backup-credentials"
    env       = [{ name = "AWS_ENDPOINT_URL", value = "https://storage.googleapis.com" }]
    encryptTo = ["age1yourpublickey"]
  }
  extraObjects = [
    {
      apiVersion = "cloud.google.com/v1"
      kind       = "BackendConfig"
      metadata   = { name = "vestibule" }
      spec = {
        # This limits a whole response, so the default of 30 seconds would cut live streams.
        timeoutSec  = 3600
        healthCheck = { type = "HTTP", requestPath = "/health/accepting", port = 8080 }
        # Some paths hold secrets.
        logging = { enable = false }
      }
    },
    {
      apiVersion = "networking.gke.io/v1beta1"
      kind       = "FrontendConfig"
      metadata   = { name = "vestibule" }
      spec       = { redirectToHttps = { enabled = true } }
    },
    {
      apiVersion = "networking.gke.io/v1"
      kind       = "ManagedCertificate"
      metadata   = { name = "vestibule" }
      spec       = { domains = ["tickets.example"] }
    },
  ]
}
