---
apiVersion: "storage.sys/v1"
kind: "RaftCluster"
metadata:
  creationTimestamp: "2027-01-08T19:50:53Z"
  generation: 1
  name: "demo"
  namespace: "default"
  resourceVersion: "62"
  uid: "5a2d0831-7756-4655-b646-b81046714872"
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
  env:
  - name: "TZ"
    value: "UTC"
  resources:
    limits:
      memory: "512Mi"
  acknowledgeUnsafe: false
  paused: false
  retainStorage: false
status:
  observedGeneration: 1
  phase: "Ready"
  mode: "safe"
  clusterId: "a71e2c0f-de5d-4b7c-bacc-64f237713659"
  leader: "demo-0"
  term: 2
  replicas: 1
  readyReplicas: 1
  selector: "storage.sys/cluster=demo"
  currentReconfigStep: ""
  jointState: "none"
  configurationIndex: 1
  lastReconfigAt: ""
  failureTolerance: 0
  members:
  - nodeID: "demo-0"
    incarnation: "bf89dd3c-16e5-42cd-bff4-71ecb647bfae"
    role: "leader"
    caughtUp: true
    lag: 0
    lastHeartbeat: "2027-01-08T19:50:57Z"
  violations: []
  conditions:
  - lastTransitionTime: "2027-01-08T19:50:57Z"
    message: "1 of 1 voters take part, demo-0 leads"
    observedGeneration: 1
    reason: "AllMembersReady"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-08T19:50:57Z"
    message: "the cluster is as the specification asks"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Progressing"
  - lastTransitionTime: "2027-01-08T19:50:54Z"
    message: "nothing is wrong"
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Degraded"
  - lastTransitionTime: "2027-01-08T19:50:54Z"
    message: "members are changed through learners and joint consensus"
    observedGeneration: 1
    reason: "Safe"
    status: "True"
    type: "SafetyMode"
