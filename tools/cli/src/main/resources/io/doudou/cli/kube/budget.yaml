# Maintenance of the cluster's machines stops one node at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ${service}
  labels:
    app: ${service}
spec:
  maxUnavailable: 1
  # Nodes that are not ready do not hold it up.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app: ${service}
