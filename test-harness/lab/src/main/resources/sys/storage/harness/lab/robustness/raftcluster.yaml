# The clusters of the robustness test. Story.java fills in the words between @ signs.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: "@NAME@"
spec:
  replicas: 3
  access: open
  image: "@IMAGE@"
  storageSize: 1Gi
  snapshotInterval: "@SNAPSHOTS@"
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
