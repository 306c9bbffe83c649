---
apiVersion: "storage.sys/v1"
kind: "RaftCluster"
metadata:
  annotations:
    storage.sys/backups-seen-to: "2027-01-08T20:01:30Z"
  creationTimestamp: "2027-01-08T20:01:26Z"
  finalizers:
  - "raftclusters.storage.sys/finalizer"
  generation: 1
  name: "demo"
  namespace: "default"
  resourceVersion: "127"
  uid: "9b0bed8d-a8a3-4333-aafb-e1e01c81166a"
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
  auth:
    rootPasswordSecret:
      name: "root"
      key: "password"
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
  observedGeneration: 1
  conditions:
  - lastTransitionTime: "2027-01-08T20:01:38Z"
    message: "1 of 1 voters are active, demo-0 is the leader"
    observedGeneration: 1
    reason: "AllMembersReady"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-08T20:01:38Z"
    message: "the cluster matches the spec"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Progressing"
  - lastTransitionTime: "2027-01-08T20:01:31Z"
    message: "nothing is wrong"
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Degraded"
  - lastTransitionTime: "2027-01-08T20:01:31Z"
    message: "membership changes use learners and joint consensus"
    observedGeneration: 1
    reason: "Safe"
    status: "True"
    type: "SafetyMode"
  - lastTransitionTime: "2027-01-08T20:01:37Z"
    message: "the cluster cannot spare a voter: set spec.replicas to at least 3"
    observedGeneration: 1
    reason: "TooFewVoters"
    status: "False"
    type: "FaultTolerant"
  - lastTransitionTime: "2027-01-08T20:01:31Z"
    message: "the log is not being archived yet: see the LogArchived condition"
    observedGeneration: 1
    reason: "WaitingForBackups"
    status: "False"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-08T20:01:31Z"
    message: "the log is not being archived yet: see the LogArchived condition"
    observedGeneration: 1
    reason: "WaitingForBackups"
    status: "True"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-08T20:01:31Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "WaitingForBackups"
    status: "False"
    type: "Stalled"
  - lastTransitionTime: "2027-01-08T20:01:41Z"
    message: "first has revision 0 and completed at 2027-01-08T20:01:41Z"
    observedGeneration: 1
    reason: "BackedUp"
    status: "True"
    type: "BackedUp"
  - lastTransitionTime: "2027-01-08T20:01:30Z"
    message: "a test restore of first is in progress"
    observedGeneration: 1
    reason: "NotTried"
    status: "False"
    type: "BackupVerified"
  - lastTransitionTime: "2027-01-08T20:01:32Z"
    message: "the pod that archives the log is starting"
    observedGeneration: 1
    reason: "Starting"
    status: "False"
    type: "LogArchived"
  phase: "Ready"
  mode: "safe"
  clusterId: "7a169d50-391f-4c04-aa3e-807c946f9775"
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
  endpoint: "http://demo-client.default.svc:2379"
  members:
  - nodeID: "demo-0"
    incarnation: "3701a71d-613d-410e-a918-303f7e9871b5"
    role: "leader"
    caughtUp: true
    lag: 0
    lastHeartbeat: "2027-01-08T20:01:38Z"
    kubernetesNode: "local-node"
    zone: ""
    transfer: ""
    votesIn: ""
  violations: []
  dataMiB: 2
  image: "local/raft-node:earlier"
---
apiVersion: "storage.sys/v1"
kind: "RaftBackup"
metadata:
  annotations:
    storage.sys/result: "{\"name\":\"first\",\"status\":{\"phase\":\"Succeeded\",\"\
      revision\":0,\"sizeBytes\":544,\"duration\":\"2s\",\"checksum\":\"sha256:e2cf53e2b9327efb0f16c6d07a0a26933d045c9aece0a93cd03e51c073f95b54\"\
      ,\"location\":\"pvc://backups/demo-7a169d50/first.snapshot\",\"name\":\"demo-7a169d50/first\"\
      ,\"destination\":{\"persistentVolumeClaim\":{\"claimName\":\"backups\"}},\"\
      member\":\"demo-0\",\"startedAt\":\"2027-01-08T20:01:39Z\",\"completedAt\":\"\
      2027-01-08T20:01:41Z\",\"conditions\":[{\"lastTransitionTime\":\"2027-01-08T20:01:41Z\"\
      ,\"message\":\"the backup is complete\",\"reason\":\"Whole\",\"status\":\"True\"\
      ,\"type\":\"Complete\"},{\"lastTransitionTime\":\"2027-01-08T20:01:41Z\",\"\
      message\":\"the backup is complete\",\"observedGeneration\":1,\"reason\":\"\
      Whole\",\"status\":\"True\",\"type\":\"UpToDate\"},{\"lastTransitionTime\":\"\
      2027-01-08T20:01:41Z\",\"message\":\"see the UpToDate condition\",\"observedGeneration\"\
      :1,\"reason\":\"Whole\",\"status\":\"False\",\"type\":\"Reconciling\"},{\"lastTransitionTime\"\
      :\"2027-01-08T20:01:39Z\",\"message\":\"see the UpToDate condition\",\"observedGeneration\"\
      :1,\"reason\":\"Whole\",\"status\":\"False\",\"type\":\"Stalled\"}],\"observedGeneration\"\
      :1}}"
  creationTimestamp: "2027-01-08T20:01:38Z"
  generation: 1
  name: "first"
  namespace: "default"
  resourceVersion: "116"
  uid: "522a7169-adc7-42df-ae4a-c3a766aeb1f3"
spec:
  cluster: "demo"
  destination:
    persistentVolumeClaim:
      claimName: "backups"
status:
  observedGeneration: 1
  phase: "Succeeded"
  revision: 0
  sizeBytes: 544
  duration: "2s"
  checksum: "sha256:e2cf53e2b9327efb0f16c6d07a0a26933d045c9aece0a93cd03e51c073f95b54"
  location: "pvc://backups/demo-7a169d50/first.snapshot"
  name: "demo-7a169d50/first"
  destination:
    persistentVolumeClaim:
      claimName: "backups"
  member: "demo-0"
  startedAt: "2027-01-08T20:01:39Z"
  completedAt: "2027-01-08T20:01:41Z"
  conditions:
  - lastTransitionTime: "2027-01-08T20:01:41Z"
    message: "the backup is complete"
    reason: "Whole"
    status: "True"
    type: "Complete"
  - lastTransitionTime: "2027-01-08T20:01:41Z"
    message: "the backup is complete"
    observedGeneration: 1
    reason: "Whole"
    status: "True"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-08T20:01:41Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Whole"
    status: "False"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-08T20:01:39Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Whole"
    status: "False"
    type: "Stalled"
---
apiVersion: "storage.sys/v1"
kind: "RaftUser"
metadata:
  creationTimestamp: "2027-01-08T20:01:41Z"
  generation: 1
  name: "first"
  namespace: "default"
  resourceVersion: "129"
  uid: "e8859d9b-9c9b-4bba-b4c3-c39b714eb0b5"
spec:
  cluster: "demo"
  prefixes:
  - prefix: "/shop/"
    quota:
      bytes: "50Mi"
    access: "readwrite"
  login: "password"
status:
  observedGeneration: 1
  secretName: "first-raft-user"
  quotaUsed: "0%"
  quotas:
  - prefix: "/shop/"
    keys: 0
    bytes: 0
    maxBytes: 52428800
  conditions:
  - lastTransitionTime: "2027-01-08T20:01:41Z"
    message: "the user can log in with the Secret first-raft-user"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-08T20:01:41Z"
    message: "the user can log in with the Secret first-raft-user"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "True"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-08T20:01:41Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "False"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-08T20:01:41Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "False"
    type: "Stalled"
