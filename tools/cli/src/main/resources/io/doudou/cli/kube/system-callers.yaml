# The service: "doudou svc deploy" adds the policy ${service}-system, which admits its callers in the system. Add others here:
# - ports:
#     - port: ${port}
#   from:
#     - podSelector: {}
