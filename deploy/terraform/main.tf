# Installs the Helm chart into an existing cluster. The caller configures the Helm provider. Run as the root module, it uses
# the kubeconfig that KUBE_CONFIG_PATH names:
#
#   tofu init && tofu apply -var-file=eks.tfvars

terraform {
  required_version = ">= 1.6"
  required_providers {
    helm = {
      source  = "hashicorp/helm"
      version = "~> 3.0"
    }
  }
}

resource "helm_release" "vestibule" {
  name             = var.name
  namespace        = var.namespace
  create_namespace = var.create_namespace
  chart            = "${path.module}/../helm"
  timeout          = var.timeout_seconds
  max_history      = 10
  # A restore consists only of Jobs.
  wait_for_jobs = true

  values = [
    yamlencode(var.values),
    yamlencode({
      image = { repository = var.image_repository, tag = var.image_tag }
      nodes = { replicas = var.nodes }
      jobs  = { timeoutSeconds = var.timeout_seconds }
    }),
  ]
}
