# A cluster without TLS and logins, for clients that have neither.
# Every pod of every namespace can read and overwrite all its keys.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: open
spec:
  access: open
  replicas: 3
  image: local/raft-node:latest
  storageSize: 1Gi
  resources:
    requests:
      cpu: 100m
    limits:
      memory: 512Mi
