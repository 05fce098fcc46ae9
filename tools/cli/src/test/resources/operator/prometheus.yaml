apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: main
spec:
  podMonitorSelector:
    matchLabels:
      release: stack
    matchExpressions:
      - {key: team, operator: In, values: [depot]}
