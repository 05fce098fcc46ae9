# hellosvc in Kubernetes as a StatefulSet: three nodes that find each other by gossip. For a service whose nodes need
# not know each other, use hellosvc_deployment.yaml. Delete the file that you do not need.
# "doudou svc push" sets the image and changes nothing else, so edit the rest as you like.
apiVersion: v1
kind: ConfigMap
metadata:
  name: hellosvc
  labels:
    app: hellosvc
data:
  GDD_PORT: "6060"
  # Health, metrics and pages for operators, at a port that no Service leads to.
  GDD_MANAGE_ENABLE: "true"
  GDD_MANAGE_PORT: "6061"
  # How long a stopping node keeps serving, until it is out of load balancing.
  GDD_STOP_DELAY: "10s"
  GDD_GRACE_TIMEOUT: "15s"
  GDD_MODE: "micro"
  GDD_MEM_PORT: "56199"
  # To join the cluster of other services, name their headless Services, too.
  GDD_MEM_SEED: "hellosvc-headless"
  GDD_MANAGE_USER: "admin"
  GDD_SERVICE_NAME: "hellosvc"
---
apiVersion: v1
kind: Service
metadata:
  name: hellosvc
  labels:
    app: hellosvc
spec:
  selector:
    app: hellosvc
  ports:
    - name: http
      port: 6060
      targetPort: http
---
# The addresses of all nodes, also of those that are not ready yet: the seeds of the cluster.
apiVersion: v1
kind: Service
metadata:
  name: hellosvc-headless
  labels:
    app: hellosvc
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: hellosvc
  ports:
    - name: http
      port: 6060
      targetPort: http
    - name: gossip-tcp
      port: 56199
      targetPort: gossip-tcp
      protocol: TCP
    - name: gossip-udp
      port: 56199
      targetPort: gossip-udp
      protocol: UDP
---
# Maintenance of the cluster's machines stops one node at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: hellosvc
  labels:
    app: hellosvc
spec:
  maxUnavailable: 1
  # Nodes that are not ready do not hold it up.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app: hellosvc
---
# The pods accept only these connections, if the cluster's network plugin enforces policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: hellosvc
  labels:
    app: hellosvc
spec:
  podSelector:
    matchLabels:
      app: hellosvc
  policyTypes:
    - Ingress
  ingress:
    # The service: for every caller.
    - ports:
        - port: 6060
    # The management pages: for this namespace, and for that of Prometheus.
    - ports:
        - port: 6061
      from:
        - podSelector: {}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
    # Gossip: for this namespace.
    - ports:
        - port: 56199
          protocol: TCP
        - port: 56199
          protocol: UDP
      from:
        - podSelector: {}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: hellosvc
  labels:
    app: hellosvc
spec:
  replicas: 3
  serviceName: hellosvc-headless
  # All nodes start at the same time; updates still replace one after another.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels:
      app: hellosvc
  template:
    metadata:
      labels:
        app: hellosvc
      annotations:
        # Where the Prometheus Operator runs, "doudou svc deploy" adds a PodMonitor.
        doudou.io/scrape: "true"
    spec:
      # GDD_STOP_DELAY + GDD_GRACE_TIMEOUT + 5 s, and some more.
      terminationGracePeriodSeconds: 35
      # Otherwise each Service of the namespace adds variables, and one named "db" would set DB_PORT.
      enableServiceLinks: false
      automountServiceAccountToken: false
      # For images that need a login, unless the service account has one: kubectl create secret docker-registry --help
      # imagePullSecrets:
      #   - name: hellosvc-registry
      # Nodes go to different machines where there are enough.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: hellosvc
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: hellosvc
          image: registry.example/hellosvc:v1
          ports:
            - name: http
              containerPort: 6060
            - name: manage
              containerPort: 6061
            - name: gossip-tcp
              containerPort: 56199
              protocol: TCP
            - name: gossip-udp
              containerPort: 56199
              protocol: UDP
          envFrom:
            - configMapRef:
                name: hellosvc
            # Passwords and keys; "doudou svc deploy" creates it when it is missing.
            - secretRef:
                name: hellosvc
                optional: false
          env:
            - name: GDD_MEM_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: GDD_MEM_HOST
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            # One key for all services of the namespace, so that they can form one cluster.
            - name: GDD_MEM_KEY
              valueFrom:
                secretKeyRef:
                  name: doudou-gossip
                  key: GDD_MEM_KEY
            - name: GDD_MANAGE_PASS
              valueFrom:
                secretKeyRef:
                  name: hellosvc
                  key: GDD_MANAGE_PASS
          startupProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 180
          readinessProbe:
            httpGet:
              path: /health/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 2
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
            # No CPU limit, because throttling pauses all threads.
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        # For files of the JVM and uploads. A pod that exceeds the limit is replaced.
        - name: tmp
          emptyDir:
            sizeLimit: 1Gi
