---
apiVersion: "storage.sys/v1"
kind: "RaftCluster"
metadata:
  annotations:
    storage.sys/backups-seen-to: "2027-01-08T20:03:38Z"
  creationTimestamp: "2027-01-08T20:03:36Z"
  finalizers:
  - "raftclusters.storage.sys/finalizer"
  generation: 1
  name: "demo"
  namespace: "default"
  resourceVersion: "124"
  uid: "77a75604-63ae-4aa1-868e-5e4a9fa8b842"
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
  - lastTransitionTime: "2027-01-08T20:03:46Z"
    message: "1 of 1 voters are active, demo-0 is the leader"
    observedGeneration: 1
    reason: "AllMembersReady"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-08T20:03:46Z"
    message: "the cluster matches the spec"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Progressing"
  - lastTransitionTime: "2027-01-08T20:03:39Z"
    message: "nothing is wrong"
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Degraded"
  - lastTransitionTime: "2027-01-08T20:03:39Z"
    message: "membership changes use learners and joint consensus"
    observedGeneration: 1
    reason: "Safe"
    status: "True"
    type: "SafetyMode"
  - lastTransitionTime: "2027-01-08T20:03:46Z"
    message: "the cluster cannot spare a voter: set spec.replicas to at least 3"
    observedGeneration: 1
    reason: "TooFewVoters"
    status: "False"
    type: "FaultTolerant"
  - lastTransitionTime: "2027-01-08T20:03:48Z"
    message: "first has revision 0 and completed at 2027-01-08T20:03:48Z"
    reason: "BackedUp"
    status: "True"
    type: "BackedUp"
  - lastTransitionTime: "2027-01-08T20:03:38Z"
    message: "a test restore of first is in progress"
    reason: "NotTried"
    status: "False"
    type: "BackupVerified"
  - lastTransitionTime: "2027-01-08T20:03:40Z"
    message: "the pod that archives the log is starting"
    reason: "Starting"
    status: "False"
    type: "LogArchived"
  observedGeneration: 1
  phase: "Ready"
  mode: "safe"
  clusterId: "99e0b10e-5a2f-480f-b626-c71fb915a9be"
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
    incarnation: "9561ec3c-17ea-47ef-8fa9-e4556ab58013"
    role: "leader"
    caughtUp: true
    lag: 0
    lastHeartbeat: "2027-01-08T20:03:46Z"
    kubernetesNode: "local-node"
    zone: ""
  violations: []
---
apiVersion: "storage.sys/v1"
kind: "RaftBackup"
metadata:
  annotations:
    storage.sys/result: "{\"name\":\"first\",\"status\":{\"phase\":\"Succeeded\",\"\
      revision\":0,\"sizeBytes\":544,\"duration\":\"2s\",\"checksum\":\"sha256:b497ce4856d97eeebf98fc4be0c4cb8ba92dfea0ca476988f15afe2a12982cef\"\
      ,\"location\":\"pvc://backups/demo-99e0b10e/first.snapshot\",\"name\":\"demo-99e0b10e/first\"\
      ,\"destination\":{\"persistentVolumeClaim\":{\"claimName\":\"backups\"}},\"\
      member\":\"demo-0\",\"startedAt\":\"2027-01-08T20:03:46Z\",\"completedAt\":\"\
      2027-01-08T20:03:48Z\",\"conditions\":[{\"lastTransitionTime\":\"2027-01-08T20:03:48Z\"\
      ,\"message\":\"the backup is complete\",\"reason\":\"Whole\",\"status\":\"True\"\
      ,\"type\":\"Complete\"}]}}"
  creationTimestamp: "2027-01-08T20:03:46Z"
  generation: 1
  name: "first"
  namespace: "default"
  resourceVersion: "111"
  uid: "0ef30514-8235-4c77-818e-fc7af7bc40ee"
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
  checksum: "sha256:b497ce4856d97eeebf98fc4be0c4cb8ba92dfea0ca476988f15afe2a12982cef"
  location: "pvc://backups/demo-99e0b10e/first.snapshot"
  name: "demo-99e0b10e/first"
  destination:
    persistentVolumeClaim:
      claimName: "backups"
  member: "demo-0"
  startedAt: "2027-01-08T20:03:46Z"
  completedAt: "2027-01-08T20:03:48Z"
  conditions:
  - lastTransitionTime: "2027-01-08T20:03:48Z"
    message: "the backup is complete"
    reason: "Whole"
    status: "True"
    type: "Complete"
