# Creates a new cluster with the keys, leases and users from the backup in examples/backup.yaml.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: restored
spec:
  replicas: 3
  image: local/raft-node:latest
  storageSize: 1Gi
  resources:
    requests:
      cpu: 100m
    limits:
      memory: 512Mi
  restoreFrom:
    backup: first
