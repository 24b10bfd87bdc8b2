variable "name" {
  description = "The name of the Helm release."
  type        = string
  default     = "vestibule"
}

variable "namespace" {
  description = "The namespace of the release."
  type        = string
  default     = "vestibule"
}

variable "create_namespace" {
  description = "Whether to create the namespace if it is missing."
  type        = bool
  default     = true
}

variable "image_repository" {
  description = "The repository to which you pushed the image."
  type        = string
}

variable "image_tag" {
  description = "The image's tag. By default the chart's version."
  type        = string
  default     = ""
}

variable "nodes" {
  description = "The number of nodes. A change moves the data before it completes."
  type        = number
  default     = 3

  validation {
    condition     = var.nodes >= 3 && floor(var.nodes) == var.nodes
    error_message = "Each group has three replicas, so nodes must be a whole number of at least 3."
  }
}

variable "timeout_seconds" {
  description = "How long an install or a change may take, including the moving of data."
  type        = number
  default     = 1800
}

variable "values" {
  description = "Further values of the chart: see deploy/helm/values.yaml. They are stored in the state, so refer to Secrets by name."
  type        = any
  default     = {}
}
