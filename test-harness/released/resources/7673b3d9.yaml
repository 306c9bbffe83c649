---
apiVersion: "storage.sys/v1"
kind: "RaftCluster"
metadata:
  annotations:
    storage.sys/backups-seen-to: "2027-01-08T20:05:07Z"
  creationTimestamp: "2027-01-08T20:05:04Z"
  finalizers:
  - "raftclusters.storage.sys/finalizer"
  generation: 1
  name: "demo"
  namespace: "default"
  resourceVersion: "133"
  uid: "47b8df45-02c5-42c8-aed0-828ed415c271"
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
  - lastTransitionTime: "2027-01-08T20:05:18Z"
    message: "1 of 1 voters are active, demo-0 is the leader"
    observedGeneration: 1
    reason: "AllMembersReady"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-08T20:05:17Z"
    message: "the cluster matches the spec"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Progressing"
  - lastTransitionTime: "2027-01-08T20:05:08Z"
    message: "nothing is wrong"
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Degraded"
  - lastTransitionTime: "2027-01-08T20:05:08Z"
    message: "membership changes use learners and joint consensus"
    observedGeneration: 1
    reason: "Safe"
    status: "True"
    type: "SafetyMode"
  - lastTransitionTime: "2027-01-08T20:05:15Z"
    message: "the cluster cannot spare a voter: set spec.replicas to at least 3"
    observedGeneration: 1
    reason: "TooFewVoters"
    status: "False"
    type: "FaultTolerant"
  - lastTransitionTime: "2027-01-08T20:05:20Z"
    message: "the spec is in effect"
    observedGeneration: 1
    reason: "Settled"
    status: "True"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-08T20:05:20Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-08T20:05:08Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Stalled"
  - lastTransitionTime: "2027-01-08T20:05:20Z"
    message: "first has revision 0 and completed at 2027-01-08T20:05:20Z"
    observedGeneration: 1
    reason: "BackedUp"
    status: "True"
    type: "BackedUp"
  - lastTransitionTime: "2027-01-08T20:05:07Z"
    message: "a test restore of first is in progress"
    observedGeneration: 1
    reason: "NotTried"
    status: "False"
    type: "BackupVerified"
  - lastTransitionTime: "2027-01-08T20:05:18Z"
    message: "the log is being archived continuously to pvc://backups/"
    observedGeneration: 1
    reason: "Archiving"
    status: "True"
    type: "LogArchived"
  phase: "Ready"
  mode: "safe"
  clusterId: "b0aa917d-305e-457c-abdd-58d9a75c6af7"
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
    incarnation: "1cc0798c-fc02-4d46-9b1f-9ef75335abb3"
    role: "leader"
    caughtUp: true
    lag: 0
    lastHeartbeat: "2027-01-08T20:05:20Z"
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
      revision\":0,\"sizeBytes\":544,\"duration\":\"2s\",\"checksum\":\"sha256:4c5a3cd5624eb6f816c6d50e1d9346ea6f0cbce4719ac67cd27ddf4b836cfd4f\"\
      ,\"location\":\"pvc://backups/demo-b0aa917d/first.snapshot\",\"name\":\"demo-b0aa917d/first\"\
      ,\"destination\":{\"persistentVolumeClaim\":{\"claimName\":\"backups\"}},\"\
      member\":\"demo-0\",\"startedAt\":\"2027-01-08T20:05:18Z\",\"completedAt\":\"\
      2027-01-08T20:05:20Z\",\"conditions\":[{\"lastTransitionTime\":\"2027-01-08T20:05:20Z\"\
      ,\"message\":\"the backup is complete\",\"reason\":\"Whole\",\"status\":\"True\"\
      ,\"type\":\"Complete\"},{\"lastTransitionTime\":\"2027-01-08T20:05:20Z\",\"\
      message\":\"the backup is complete\",\"observedGeneration\":1,\"reason\":\"\
      Whole\",\"status\":\"True\",\"type\":\"UpToDate\"},{\"lastTransitionTime\":\"\
      2027-01-08T20:05:20Z\",\"message\":\"see the UpToDate condition\",\"observedGeneration\"\
      :1,\"reason\":\"Whole\",\"status\":\"False\",\"type\":\"Reconciling\"},{\"lastTransitionTime\"\
      :\"2027-01-08T20:05:18Z\",\"message\":\"see the UpToDate condition\",\"observedGeneration\"\
      :1,\"reason\":\"Whole\",\"status\":\"False\",\"type\":\"Stalled\"}],\"observedGeneration\"\
      :1}}"
  creationTimestamp: "2027-01-08T20:05:18Z"
  generation: 1
  name: "first"
  namespace: "default"
  resourceVersion: "119"
  uid: "195e5d07-3def-4acf-b3fd-dcdca88002b9"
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
  checksum: "sha256:4c5a3cd5624eb6f816c6d50e1d9346ea6f0cbce4719ac67cd27ddf4b836cfd4f"
  location: "pvc://backups/demo-b0aa917d/first.snapshot"
  name: "demo-b0aa917d/first"
  destination:
    persistentVolumeClaim:
      claimName: "backups"
  member: "demo-0"
  startedAt: "2027-01-08T20:05:18Z"
  completedAt: "2027-01-08T20:05:20Z"
  conditions:
  - lastTransitionTime: "2027-01-08T20:05:20Z"
    message: "the backup is complete"
    reason: "Whole"
    status: "True"
    type: "Complete"
  - lastTransitionTime: "2027-01-08T20:05:20Z"
    message: "the backup is complete"
    observedGeneration: 1
    reason: "Whole"
    status: "True"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-08T20:05:20Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Whole"
    status: "False"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-08T20:05:18Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Whole"
    status: "False"
    type: "Stalled"
---
apiVersion: "storage.sys/v1"
kind: "RaftUser"
metadata:
  creationTimestamp: "2027-01-08T20:05:20Z"
  generation: 1
  name: "first"
  namespace: "default"
  resourceVersion: "135"
  uid: "1b8adeb2-3cd4-462b-a619-096ccefd3feb"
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
  - lastTransitionTime: "2027-01-08T20:05:21Z"
    message: "the user can log in with the Secret first-raft-user"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-08T20:05:21Z"
    message: "the user can log in with the Secret first-raft-user"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "True"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-08T20:05:21Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "False"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-08T20:05:21Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "False"
    type: "Stalled"
