apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: "@NAME@"
spec:
  replicas: 3
  access: open
  image: local/raft-node:latest
  storageSize: 1Gi
  snapshotInterval: 1h
  electionTimeoutMs: 500
  safetyMode: "@MODE@"
  acknowledgeUnsafe: true
  env:
    - name: RAFT_FAULT_INJECTION
      value: "true"
  reconfig:
    rateLimit: 60/min
    maxParallel: 2
    cooldownSeconds: 1
