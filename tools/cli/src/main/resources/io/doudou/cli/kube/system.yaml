# Written by "doudou svc render", so edits are lost. Edit common/kustomization.yaml, or the files of a service.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
${resources}
