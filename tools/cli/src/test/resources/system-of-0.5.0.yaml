# What release 0.5.0 has deployed for one service of a system, without the fields that no later release reads.
apiVersion: v1
kind: ConfigMap
metadata:
  name: SERVICE-system
  labels: {app: SERVICE, app.kubernetes.io/managed-by: doudou}
  annotations: {doudou.io/owner: SERVICE}
data: {SETTINGS}
---
apiVersion: v1
kind: Secret
metadata:
  name: SERVICE-system
  labels: {app: SERVICE, app.kubernetes.io/managed-by: doudou}
  annotations: {doudou.io/owner: SERVICE}
stringData: {SECRETS}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: SERVICE-system
  labels: {app: SERVICE, app.kubernetes.io/managed-by: doudou}
  annotations: {doudou.io/owner: SERVICE}
spec:
  podSelector: {matchLabels: {app: SERVICE}}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchExpressions: [{key: app, operator: In, values: [desk, gateway, SERVICE]}]}}]
      ports: [{port: http}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: SERVICE
  labels: {app: SERVICE}
  annotations: {doudou.io/owner: SERVICE}
spec:
  replicas: 1
  serviceName: SERVICE-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: SERVICE}}
  template:
    metadata: {labels: {app: SERVICE}}
    spec:
      containers:
        - name: SERVICE
          image: registry.example/depot/SERVICE:calls-of-0.5.0
          envFrom:
            - configMapRef: {name: SERVICE-system}
            - secretRef: {name: SERVICE-system}
          env:
            - {name: STOCK_CARRIER, value: prod}
            - {name: GDD_MEM_KEY, valueFrom: {secretKeyRef: {name: doudou-gossip, key: GDD_MEM_KEY}}}
