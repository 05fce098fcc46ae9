# Has tls.crt, tls.key and ca.crt. Renewed files are used without a restart.
- name: tls
  secret:
    secretName: ${service}-tls
