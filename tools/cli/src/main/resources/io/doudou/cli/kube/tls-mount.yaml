- name: tls
  mountPath: /tls
  readOnly: true
