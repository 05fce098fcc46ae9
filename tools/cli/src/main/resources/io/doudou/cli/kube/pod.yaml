metadata:
  labels:
    app: ${service}
  annotations:
    # Where the Prometheus Operator runs, "doudou svc deploy" adds a PodMonitor.
    doudou.io/scrape: "true"
spec:
  # GDD_STOP_DELAY + GDD_GRACE_TIMEOUT + 5 s, and some more.
  terminationGracePeriodSeconds: ${grace}
  # Otherwise each Service of the namespace adds variables, and one named "db" would set DB_PORT.
  enableServiceLinks: false
  ${account}
  # For images that need a login, unless the service account has one: kubectl create secret docker-registry --help
  # imagePullSecrets:
  #   - name: ${service}-registry
  # Nodes go to different machines where there are enough.
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels:
          app: ${service}
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: ${service}
      image: ${image}
      ports:
        - name: http
          containerPort: ${port}
        - name: manage
          containerPort: ${manage-port}${gossip-ports}
      envFrom:
        - configMapRef:
            name: ${service}
        # Passwords and keys; "doudou svc deploy" creates it when it is missing.
        - secretRef:
            name: ${service}
            optional: ${secret-optional}${environment}
      startupProbe:
        httpGet:
          path: ${root-path}/health/live
          port: http${scheme}
        periodSeconds: 1
        timeoutSeconds: 2
        failureThreshold: 180
      readinessProbe:
        httpGet:
          path: ${root-path}/health/ready
          port: http${scheme}
        periodSeconds: 5
        timeoutSeconds: 2
      livenessProbe:
        httpGet:
          path: ${root-path}/health/live
          port: http${scheme}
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
          mountPath: /tmp${live-mount}${tls-mount}
  volumes:
    # For files of the JVM and uploads. A pod that exceeds the limit is replaced.
    - name: tmp
      emptyDir:
        sizeLimit: 1Gi${live-volume}${tls-volume}
