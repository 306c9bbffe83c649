---
apiVersion: "storage.sys/v1"
kind: "RaftCluster"
metadata:
  annotations:
    storage.sys/backups-seen-to: "2027-01-08T20:02:57Z"
  creationTimestamp: "2027-01-08T20:02:54Z"
  finalizers:
  - "raftclusters.storage.sys/finalizer"
  generation: 1
  name: "demo"
  namespace: "default"
  resourceVersion: "111"
  uid: "15ba91ac-00a5-4447-be5c-c7d85b3d28ca"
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
  - lastTransitionTime: "2027-01-08T20:03:05Z"
    message: "1 of 1 voters are active, demo-0 is the leader"
    observedGeneration: 1
    reason: "AllMembersReady"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-08T20:03:05Z"
    message: "the cluster matches the spec"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Progressing"
  - lastTransitionTime: "2027-01-08T20:02:57Z"
    message: "nothing is wrong"
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Degraded"
  - lastTransitionTime: "2027-01-08T20:02:57Z"
    message: "membership changes use learners and joint consensus"
    observedGeneration: 1
    reason: "Safe"
    status: "True"
    type: "SafetyMode"
  - lastTransitionTime: "2027-01-08T20:03:08Z"
    message: "first has revision 0 and completed at 2027-01-08T20:03:08Z"
    reason: "BackedUp"
    status: "True"
    type: "BackedUp"
  - lastTransitionTime: "2027-01-08T20:02:57Z"
    message: "there is no backup yet"
    reason: "NoBackup"
    status: "False"
    type: "BackupVerified"
  - lastTransitionTime: "2027-01-08T20:02:59Z"
    message: "the pod that archives the log is starting"
    reason: "Starting"
    status: "False"
    type: "LogArchived"
  observedGeneration: 1
  phase: "Ready"
  mode: "safe"
  clusterId: "7e14c52f-1753-4c46-bff5-db1cf7a9ebc2"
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
    incarnation: "8a80b852-ff88-4dfe-89ed-74a4b1105ece"
    role: "leader"
    caughtUp: true
    lag: 0
    lastHeartbeat: "2027-01-08T20:03:05Z"
  violations: []
---
apiVersion: "storage.sys/v1"
kind: "RaftBackup"
metadata:
  annotations:
    storage.sys/result: "{\"name\":\"first\",\"status\":{\"phase\":\"Succeeded\",\"\
      revision\":0,\"sizeBytes\":544,\"duration\":\"3s\",\"checksum\":\"sha256:0e5fabad71bcd0bd25ee94cb3aeb4843231a54572c9654d7734420f89f5ec713\"\
      ,\"location\":\"pvc://backups/demo-7e14c52f/first.snapshot\",\"name\":\"demo-7e14c52f/first\"\
      ,\"destination\":{\"persistentVolumeClaim\":{\"claimName\":\"backups\"}},\"\
      member\":\"demo-0\",\"startedAt\":\"2027-01-08T20:03:05Z\",\"completedAt\":\"\
      2027-01-08T20:03:08Z\",\"conditions\":[{\"lastTransitionTime\":\"2027-01-08T20:03:08Z\"\
      ,\"message\":\"the backup is complete\",\"reason\":\"Whole\",\"status\":\"True\"\
      ,\"type\":\"Complete\"}]}}"
  creationTimestamp: "2027-01-08T20:03:05Z"
  generation: 1
  name: "first"
  namespace: "default"
  resourceVersion: "110"
  uid: "923e2046-56bf-413f-96dd-7b90c95af966"
spec:
  cluster: "demo"
  destination:
    persistentVolumeClaim:
      claimName: "backups"
status:
  phase: "Succeeded"
  revision: 0
  sizeBytes: 544
  duration: "3s"
  checksum: "sha256:0e5fabad71bcd0bd25ee94cb3aeb4843231a54572c9654d7734420f89f5ec713"
  location: "pvc://backups/demo-7e14c52f/first.snapshot"
  name: "demo-7e14c52f/first"
  destination:
    persistentVolumeClaim:
      claimName: "backups"
  member: "demo-0"
  startedAt: "2027-01-08T20:03:05Z"
  completedAt: "2027-01-08T20:03:08Z"
  conditions:
  - lastTransitionTime: "2027-01-08T20:03:08Z"
    message: "the backup is complete"
    reason: "Whole"
    status: "True"
    type: "Complete"
