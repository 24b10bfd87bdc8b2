# `skaffold dev` builds the image, installs the demo values on kind or minikube, and serves http://localhost:8080.
# It rebuilds and restarts the pods after each change. The volumes outlive it: `kubectl delete namespace vestibule` removes them.
apiVersion: skaffold/v4beta11
kind: Config
metadata:
  name: vestibule
build:
  artifacts:
    - image: vestibule
      docker:
        dockerfile: Dockerfile
  local:
    push: false
    useBuildkit: true
deploy:
  helm:
    releases:
      - name: vestibule
        chartPath: deploy/helm
        namespace: vestibule
        createNamespace: true
        valuesFiles: [deploy/helm/values-demo.yaml]
        setValueTemplates:
          image.repository: "{{.IMAGE_REPO_vestibule}}"
          image.tag: "{{.IMAGE_TAG_vestibule}}"
        wait: true
portForward:
  - resourceType: service
    resourceName: vestibule-gateway
    namespace: vestibule
    port: 80
    localPort: 8080
