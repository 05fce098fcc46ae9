# Your edits of all services in the environment ${environment}.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# namespace: ${environment}
patches: []
