# ${service} in the environment ${environment}. This file is yours to edit; settings belong into the profile.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rendered.yaml
  # Where the Prometheus Operator runs, and another tool than "doudou svc deploy" applies these files:
  # - monitor.yaml
components:
  - ../common${shared}
# replicas:
#   - name: ${service}
#     count: 5
