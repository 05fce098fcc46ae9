- name: live
  configMap:
    name: ${service}-live
