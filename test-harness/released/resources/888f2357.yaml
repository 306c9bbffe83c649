---
apiVersion: "storage.sys/v1"
kind: "RaftCluster"
metadata:
  annotations:
    storage.sys/backups-seen-to: "2027-01-09T16:06:09Z"
  creationTimestamp: "2027-01-09T16:06:04Z"
  finalizers:
  - "raftclusters.storage.sys/finalizer"
  generation: 1
  name: "demo"
  namespace: "default"
  resourceVersion: "127"
  uid: "98f7e5ef-f8ab-4560-a25d-7f61d353e88b"
spec:
  replicas: 1
  access: "open"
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
  - lastTransitionTime: "2027-01-09T16:06:21Z"
    message: "1 of 1 voters are active, demo-0 is the leader"
    observedGeneration: 1
    reason: "AllMembersReady"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-09T16:06:21Z"
    message: "the cluster matches the spec"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Progressing"
  - lastTransitionTime: "2027-01-09T16:06:11Z"
    message: "nothing is wrong"
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Degraded"
  - lastTransitionTime: "2027-01-09T16:06:11Z"
    message: "membership changes use learners and joint consensus"
    observedGeneration: 1
    reason: "Safe"
    status: "True"
    type: "SafetyMode"
  - lastTransitionTime: "2027-01-09T16:06:19Z"
    message: "the cluster cannot spare a voter: set spec.replicas to at least 3"
    observedGeneration: 1
    reason: "TooFewVoters"
    status: "False"
    type: "FaultTolerant"
  - lastTransitionTime: "2027-01-09T16:06:18Z"
    message: "clients need a login: applications get one from a RaftUser, and root's\
      \ is in the Secret root"
    observedGeneration: 1
    reason: "LoginRequired"
    status: "True"
    type: "Closed"
  - lastTransitionTime: "2027-01-09T16:06:11Z"
    message: "the log is not being archived yet: see the LogArchived condition"
    observedGeneration: 1
    reason: "WaitingForBackups"
    status: "False"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-09T16:06:11Z"
    message: "the log is not being archived yet: see the LogArchived condition"
    observedGeneration: 1
    reason: "WaitingForBackups"
    status: "True"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-09T16:06:11Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "WaitingForBackups"
    status: "False"
    type: "Stalled"
  - lastTransitionTime: "2027-01-09T16:06:24Z"
    message: "first has etcd revision 1 and completed at 2027-01-09T16:06:24Z"
    observedGeneration: 1
    reason: "BackedUp"
    status: "True"
    type: "BackedUp"
  - lastTransitionTime: "2027-01-09T16:06:10Z"
    message: "a test restore of first is in progress"
    observedGeneration: 1
    reason: "NotTried"
    status: "False"
    type: "BackupVerified"
  - lastTransitionTime: "2027-01-09T16:06:12Z"
    message: "the pod that archives the log is starting"
    observedGeneration: 1
    reason: "Starting"
    status: "False"
    type: "LogArchived"
  phase: "Ready"
  mode: "safe"
  clusterId: "f387e0c1-3d2d-4039-ada6-fc00a2e96e5d"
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
  access: "open"
  rootSecret: "root"
  members:
  - nodeID: "demo-0"
    incarnation: "4410da8f-8484-4063-a887-276852eb835f"
    role: "leader"
    caughtUp: true
    lag: 0
    lastHeartbeat: "2027-01-09T16:06:21Z"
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
      revision\":0,\"etcdRevision\":1,\"sizeBytes\":544,\"duration\":\"3s\",\"checksum\"\
      :\"sha256:eb3dc0f779ebb6b899d4388fdb60c42e075f2abdd95a5e5b6dee4dce47c5cb69\"\
      ,\"location\":\"pvc://backups/demo-f387e0c1/first.snapshot\",\"name\":\"demo-f387e0c1/first\"\
      ,\"destination\":{\"persistentVolumeClaim\":{\"claimName\":\"backups\"}},\"\
      member\":\"demo-0\",\"startedAt\":\"2027-01-09T16:06:21Z\",\"completedAt\":\"\
      2027-01-09T16:06:24Z\",\"conditions\":[{\"lastTransitionTime\":\"2027-01-09T16:06:24Z\"\
      ,\"message\":\"the backup is complete\",\"reason\":\"Whole\",\"status\":\"True\"\
      ,\"type\":\"Complete\"},{\"lastTransitionTime\":\"2027-01-09T16:06:24Z\",\"\
      message\":\"the backup is complete\",\"observedGeneration\":1,\"reason\":\"\
      Whole\",\"status\":\"True\",\"type\":\"UpToDate\"},{\"lastTransitionTime\":\"\
      2027-01-09T16:06:24Z\",\"message\":\"see the UpToDate condition\",\"observedGeneration\"\
      :1,\"reason\":\"Whole\",\"status\":\"False\",\"type\":\"Reconciling\"},{\"lastTransitionTime\"\
      :\"2027-01-09T16:06:21Z\",\"message\":\"see the UpToDate condition\",\"observedGeneration\"\
      :1,\"reason\":\"Whole\",\"status\":\"False\",\"type\":\"Stalled\"}],\"observedGeneration\"\
      :1}}"
  creationTimestamp: "2027-01-09T16:06:21Z"
  generation: 1
  name: "first"
  namespace: "default"
  resourceVersion: "118"
  uid: "0ae7aa80-fdc2-4e6e-a5b7-06f202e77f6b"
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
  duration: "3s"
  checksum: "sha256:eb3dc0f779ebb6b899d4388fdb60c42e075f2abdd95a5e5b6dee4dce47c5cb69"
  location: "pvc://backups/demo-f387e0c1/first.snapshot"
  name: "demo-f387e0c1/first"
  destination:
    persistentVolumeClaim:
      claimName: "backups"
  member: "demo-0"
  startedAt: "2027-01-09T16:06:21Z"
  completedAt: "2027-01-09T16:06:24Z"
  conditions:
  - lastTransitionTime: "2027-01-09T16:06:24Z"
    message: "the backup is complete"
    reason: "Whole"
    status: "True"
    type: "Complete"
  - lastTransitionTime: "2027-01-09T16:06:24Z"
    message: "the backup is complete"
    observedGeneration: 1
    reason: "Whole"
    status: "True"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-09T16:06:24Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Whole"
    status: "False"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-09T16:06:21Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Whole"
    status: "False"
    type: "Stalled"
  etcdRevision: 1
---
apiVersion: "storage.sys/v1"
kind: "RaftUser"
metadata:
  creationTimestamp: "2027-01-09T16:06:24Z"
  generation: 1
  name: "first"
  namespace: "default"
  resourceVersion: "130"
  uid: "ac7215cb-2991-4334-9fd0-8bdb39c1ef10"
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
  - lastTransitionTime: "2027-01-09T16:06:25Z"
    message: "the user can log in with the Secret first-raft-user"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-09T16:06:25Z"
    message: "the user can log in with the Secret first-raft-user"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "True"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-09T16:06:25Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "False"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-09T16:06:25Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "LoginWorks"
    status: "False"
    type: "Stalled"
