---
apiVersion: "storage.sys/v1"
kind: "RaftCluster"
metadata:
  annotations:
    storage.sys/backups-seen-to: "2027-01-08T20:04:20Z"
  creationTimestamp: "2027-01-08T20:04:18Z"
  finalizers:
  - "raftclusters.storage.sys/finalizer"
  generation: 1
  name: "demo"
  namespace: "default"
  resourceVersion: "119"
  uid: "b8fe66e8-49a6-4c5e-be51-8c860833084d"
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
  - lastTransitionTime: "2027-01-08T20:04:31Z"
    message: "1 of 1 voters are active, demo-0 is the leader"
    observedGeneration: 1
    reason: "AllMembersReady"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-08T20:04:30Z"
    message: "the cluster matches the spec"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Progressing"
  - lastTransitionTime: "2027-01-08T20:04:21Z"
    message: "nothing is wrong"
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Degraded"
  - lastTransitionTime: "2027-01-08T20:04:21Z"
    message: "membership changes use learners and joint consensus"
    observedGeneration: 1
    reason: "Safe"
    status: "True"
    type: "SafetyMode"
  - lastTransitionTime: "2027-01-08T20:04:28Z"
    message: "the cluster cannot spare a voter: set spec.replicas to at least 3"
    observedGeneration: 1
    reason: "TooFewVoters"
    status: "False"
    type: "FaultTolerant"
  - lastTransitionTime: "2027-01-08T20:04:33Z"
    message: "the spec is in effect"
    observedGeneration: 1
    reason: "Settled"
    status: "True"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-08T20:04:33Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-08T20:04:21Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Stalled"
  - lastTransitionTime: "2027-01-08T20:04:33Z"
    message: "first has revision 0 and completed at 2027-01-08T20:04:33Z"
    observedGeneration: 1
    reason: "BackedUp"
    status: "True"
    type: "BackedUp"
  - lastTransitionTime: "2027-01-08T20:04:21Z"
    message: "there is no backup yet"
    observedGeneration: 1
    reason: "NoBackup"
    status: "False"
    type: "BackupVerified"
  - lastTransitionTime: "2027-01-08T20:04:31Z"
    message: "the log is being archived continuously to pvc://backups/"
    observedGeneration: 1
    reason: "Archiving"
    status: "True"
    type: "LogArchived"
  phase: "Ready"
  mode: "safe"
  clusterId: "da001349-db7f-4de9-b3c6-b04213c1a71c"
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
    incarnation: "c0137635-3a64-443e-9b16-3e44777c1f2c"
    role: "leader"
    caughtUp: true
    lag: 0
    lastHeartbeat: "2027-01-08T20:04:33Z"
    kubernetesNode: "local-node"
    zone: ""
    transfer: ""
  violations: []
  dataMiB: 2
---
apiVersion: "storage.sys/v1"
kind: "RaftBackup"
metadata:
  annotations:
    storage.sys/result: "{\"name\":\"first\",\"status\":{\"phase\":\"Succeeded\",\"\
      revision\":0,\"sizeBytes\":544,\"duration\":\"2s\",\"checksum\":\"sha256:e5f906c64f4388b4872002b69ddb2277afc9cfa6a4ddc84a9c67093b8aaf42df\"\
      ,\"location\":\"pvc://backups/demo-da001349/first.snapshot\",\"name\":\"demo-da001349/first\"\
      ,\"destination\":{\"persistentVolumeClaim\":{\"claimName\":\"backups\"}},\"\
      member\":\"demo-0\",\"startedAt\":\"2027-01-08T20:04:31Z\",\"completedAt\":\"\
      2027-01-08T20:04:33Z\",\"conditions\":[{\"lastTransitionTime\":\"2027-01-08T20:04:33Z\"\
      ,\"message\":\"the backup is complete\",\"reason\":\"Whole\",\"status\":\"True\"\
      ,\"type\":\"Complete\"},{\"lastTransitionTime\":\"2027-01-08T20:04:33Z\",\"\
      message\":\"the backup is complete\",\"observedGeneration\":1,\"reason\":\"\
      Whole\",\"status\":\"True\",\"type\":\"UpToDate\"},{\"lastTransitionTime\":\"\
      2027-01-08T20:04:33Z\",\"message\":\"see the UpToDate condition\",\"observedGeneration\"\
      :1,\"reason\":\"Whole\",\"status\":\"False\",\"type\":\"Reconciling\"},{\"lastTransitionTime\"\
      :\"2027-01-08T20:04:31Z\",\"message\":\"see the UpToDate condition\",\"observedGeneration\"\
      :1,\"reason\":\"Whole\",\"status\":\"False\",\"type\":\"Stalled\"}],\"observedGeneration\"\
      :1}}"
  creationTimestamp: "2027-01-08T20:04:31Z"
  generation: 1
  name: "first"
  namespace: "default"
  resourceVersion: "118"
  uid: "1c11eaed-14c6-4c88-9476-a1975abfdbfa"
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
  checksum: "sha256:e5f906c64f4388b4872002b69ddb2277afc9cfa6a4ddc84a9c67093b8aaf42df"
  location: "pvc://backups/demo-da001349/first.snapshot"
  name: "demo-da001349/first"
  destination:
    persistentVolumeClaim:
      claimName: "backups"
  member: "demo-0"
  startedAt: "2027-01-08T20:04:31Z"
  completedAt: "2027-01-08T20:04:33Z"
  conditions:
  - lastTransitionTime: "2027-01-08T20:04:33Z"
    message: "the backup is complete"
    reason: "Whole"
    status: "True"
    type: "Complete"
  - lastTransitionTime: "2027-01-08T20:04:33Z"
    message: "the backup is complete"
    observedGeneration: 1
    reason: "Whole"
    status: "True"
    type: "UpToDate"
  - lastTransitionTime: "2027-01-08T20:04:33Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Whole"
    status: "False"
    type: "Reconciling"
  - lastTransitionTime: "2027-01-08T20:04:31Z"
    message: "see the UpToDate condition"
    observedGeneration: 1
    reason: "Whole"
    status: "False"
    type: "Stalled"
