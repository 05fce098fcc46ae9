apiVersion: v1
kind: ConfigMap
metadata:
  name: ${service}
  labels:
    app: ${service}
data:
${values}${live}
