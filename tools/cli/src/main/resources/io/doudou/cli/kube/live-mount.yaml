- name: live
  mountPath: /live
  readOnly: true
