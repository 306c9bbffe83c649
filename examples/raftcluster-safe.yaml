# A cluster of three members that scales safely, with learners and joint consensus. To scale it:
#   kubectl patch raftcluster demo --type=merge -p '{"spec":{"replicas":5}}'
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: demo
spec:
  replicas: 3
  image: local/raft-node:latest
  storageSize: 1Gi
  resources:
    requests:
      cpu: 100m
    limits:
      memory: 512Mi
  snapshotInterval: 30s
  electionTimeoutMs: 300
  safetyMode: safe
  reconfig:
    rateLimit: 60/min
    maxParallel: 2
    cooldownSeconds: 1
