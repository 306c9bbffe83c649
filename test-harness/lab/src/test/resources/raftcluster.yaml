# The cluster of the live tests: the safe example, but its members keep their whole logs, which tests read.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: test
spec:
  replicas: 3
  access: open
  image: local/raft-node:latest
  storageSize: 1Gi
  snapshotInterval: 1h
  electionTimeoutMs: 300
  safetyMode: safe
  reconfig:
    rateLimit: 60/min
    maxParallel: 2
    cooldownSeconds: 1
