# The cluster of the soak test: the safe example, with short logs, so that who was away needs snapshots, and with faults on purpose.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: soak
spec:
  replicas: 3
  access: open
  image: local/raft-node:latest
  storageSize: 1Gi
  snapshotInterval: 5s
  electionTimeoutMs: 300
  safetyMode: safe
  env:
    - name: RAFT_FAULT_INJECTION
      value: "true"
  reconfig:
    rateLimit: 60/min
    maxParallel: 2
    cooldownSeconds: 1
