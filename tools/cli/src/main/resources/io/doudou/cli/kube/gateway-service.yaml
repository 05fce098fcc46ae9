# The front door. Point your Ingress at it, or set "type: LoadBalancer" once the gateway has TLS.
apiVersion: v1
kind: Service
metadata:
  name: ${service}
  labels:
    app: ${service}
spec:
  type: ClusterIP
  selector:
    app: ${service}
  ports:
    - name: http
      port: ${port}
      targetPort: http
