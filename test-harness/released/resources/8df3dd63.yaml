---
apiVersion: "storage.sys/v1"
kind: "RaftCluster"
metadata:
  annotations:
    storage.sys/backups-seen-to: "2027-01-08T20:02:18Z"
  creationTimestamp: "2027-01-08T20:02:15Z"
  finalizers:
  - "raftclusters.storage.sys/finalizer"
  generation: 1
  name: "demo"
  namespace: "default"
  resourceVersion: "115"
  uid: "4657bae6-1e57-4289-a757-20933dea2e37"
spec:
  replicas: 1
  image: "local/raft-node:earlier"
  storageSize: "1Gi"
  snapshotInterval: "1h"
  electionTimeoutMs: 300
  safetyMode: "safe"
  reconfig:
    rateLimit: "60/min"
    maxParallel: 2
    cooldownSeconds: 1
  backup:
    schedule: "0 3 * * *"
    archive: true
    destination:
      persistentVolumeClaim:
        claimName: "backups"
    timeZone: "UTC"
  env:
  - name: "TZ"
    value: "UTC"
  resources:
    limits:
      memory: "512Mi"
  acknowledgeUnsafe: false
  paused: false
  readReplicas: 0
  retainStorage: false
status:
  conditions:
  - lastTransitionTime: "2027-01-08T20:02:25Z"
    message: "1 of 1 voters are active, demo-0 is the leader"
    observedGeneration: 1
    reason: "AllMembersReady"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-08T20:02:25Z"
    message: "the cluster matches the spec"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Progressing"
  - lastTransitionTime: "2027-01-08T20:02:18Z"
    message: "nothing is wrong"
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Degraded"
  - lastTransitionTime: "2027-01-08T20:02:18Z"
    message: "membership changes use learners and joint consensus"
    observedGeneration: 1
    reason: "Safe"
    status: "True"
    type: "SafetyMode"
  - lastTransitionTime: "2027-01-08T20:02:27Z"
    message: "first has revision 0 and completed at 2027-01-08T20:02:27Z"
    reason: "BackedUp"
    status: "True"
    type: "BackedUp"
  - lastTransitionTime: "2027-01-08T20:02:18Z"
    message: "a test restore of first is in progress"
    reason: "NotTried"
    status: "False"
    type: "BackupVerified"
  - lastTransitionTime: "2027-01-08T20:02:25Z"
    message: "the pod that archives the log is starting"
    reason: "Starting"
    status: "False"
    type: "LogArchived"
  observedGeneration: 1
  phase: "Ready"
  mode: "safe"
  clusterId: "42fb5195-508f-440d-a10f-30b12209e328"
  leader: "demo-0"
  term: 2
  replicas: 1
  readyReplicas: 1
  readyReadReplicas: 0
  selector: "storage.sys/cluster=demo"
  currentReconfigStep: ""
  jointState: "none"
  configurationIndex: 1
  lastReconfigAt: ""
  failureTolerance: 0
  storageSize: "1Gi"
  members:
  - nodeID: "demo-0"
    incarnation: "eb2f97ba-1056-49a8-8e5c-d5ce3272563c"
    role: "leader"
    caughtUp: true
    lag: 0
    lastHeartbeat: "2027-01-08T20:02:25Z"
  violations: []
---
apiVersion: "storage.sys/v1"
kind: "RaftBackup"
metadata:
  creationTimestamp: "2027-01-08T20:02:25Z"
  generation: 1
  name: "first"
  namespace: "default"
  resourceVersion: "107"
  uid: "5fd9bb07-de56-433b-bd16-d7cfc0fb5d47"
spec:
  cluster: "demo"
  destination:
    persistentVolumeClaim:
      claimName: "backups"
status:
  phase: "Succeeded"
  revision: 0
  sizeBytes: 544
  duration: "2s"
  checksum: "sha256:de273857cce1d951b7e8fad2c1a38df59564fd90e7cc7dadacee87ca5976ece8"
  location: "pvc://backups/demo-42fb5195/first.snapshot"
  name: "demo-42fb5195/first"
  destination:
    persistentVolumeClaim:
      claimName: "backups"
  member: "demo-0"
  startedAt: "2027-01-08T20:02:25Z"
  completedAt: "2027-01-08T20:02:27Z"
  conditions:
  - lastTransitionTime: "2027-01-08T20:02:27Z"
    message: "the backup is complete"
    reason: "Whole"
    status: "True"
    type: "Complete"
