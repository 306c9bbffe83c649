# Shows why the log must hold the membership. This mode loses acknowledged writes. Never use it for real data.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: demo-early
spec:
  replicas: 3
  image: local/raft-node:latest
  storageSize: 1Gi
  resources:
    requests:
      cpu: 100m
  snapshotInterval: 30s
  electionTimeoutMs: 300
  safetyMode: unsafe-early-vote
  acknowledgeUnsafe: true
  env:
    # The demonstration cuts connections between members.
    - name: RAFT_FAULT_INJECTION
      value: "true"
  reconfig:
    rateLimit: 60/min
    maxParallel: 2
    cooldownSeconds: 1
