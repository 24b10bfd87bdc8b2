output "name" {
  description = "The name of the Helm release."
  value       = helm_release.vestibule.name
}

output "namespace" {
  description = "The namespace of the release."
  value       = helm_release.vestibule.namespace
}
