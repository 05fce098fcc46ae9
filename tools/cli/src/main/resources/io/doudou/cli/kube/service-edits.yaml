# Your edits of ${service} for all environments, such as its memory or further callers.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches: []
