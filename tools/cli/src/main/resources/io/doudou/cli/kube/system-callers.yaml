# The service: "doudou svc deploy" adds policies that admit its callers in the system. Add others here:
# - ports:
#     - port: ${port}
#   from:
#     - podSelector: {}
