---
apiVersion: "storage.sys/v1"
kind: "RaftCluster"
metadata:
  creationTimestamp: "2027-01-08T19:51:15Z"
  finalizers:
  - "raftclusters.storage.sys/finalizer"
  generation: 1
  name: "demo"
  namespace: "default"
  resourceVersion: "73"
  uid: "97c5e432-43ae-4aba-be36-e338bb1e00bf"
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
  clusterId: "358718e0-39e3-4c5a-846f-d44fff56e48d"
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
    incarnation: "fb74a331-b112-4d6a-8388-5825510f33d6"
    role: "leader"
    caughtUp: true
    lag: 0
    lastHeartbeat: "2027-01-08T19:51:20Z"
  violations: []
  conditions:
  - lastTransitionTime: "2027-01-08T19:51:20Z"
    message: "1 of 1 voters take part, demo-0 leads"
    observedGeneration: 1
    reason: "AllMembersReady"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2027-01-08T19:51:19Z"
    message: "the cluster is as the specification asks"
    observedGeneration: 1
    reason: "Settled"
    status: "False"
    type: "Progressing"
  - lastTransitionTime: "2027-01-08T19:51:16Z"
    message: "nothing is wrong"
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Degraded"
  - lastTransitionTime: "2027-01-08T19:51:16Z"
    message: "members are changed through learners and joint consensus"
    observedGeneration: 1
    reason: "Safe"
    status: "True"
    type: "SafetyMode"
