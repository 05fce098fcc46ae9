# ${service} in Kubernetes as a Deployment: for a service whose nodes need not know each other. For nodes that find
# each other by gossip, use ${service}_statefulset.yaml. Delete the file that you do not need.
# "doudou svc push" sets the image and changes nothing else, so edit the rest as you like.
${settings}
---
${service-document}
---
${budget}
---
${network}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${service}
  labels:
    app: ${service}
spec:
  # More than one only when the service keeps nothing in its own memory or files.
  replicas: ${replicas}
  # A node is replaced only after the new one is ready.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app: ${service}
  template:
${pod}
