# Live settings: the pods follow a change within about a minute, without a restart.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ${service}-live
  labels:
    app: ${service}
    doudou.io/live: "true"
${live-values}
