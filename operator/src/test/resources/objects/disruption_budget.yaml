---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    storage.sys/digest: "892ffbfb243bc111"
  labels:
    app: "raft-kv"
    app.kubernetes.io/name: "raft-node"
    app.kubernetes.io/managed-by: "raftcluster-operator"
    storage.sys/cluster: "demo"
    app.kubernetes.io/instance: "demo"
  name: "demo"
  namespace: "default"
  ownerReferences:
  - apiVersion: "storage.sys/v1"
    kind: "RaftCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchExpressions:
    - key: "statefulset.kubernetes.io/pod-name"
      operator: "In"
      values:
      - "demo-0"
      - "demo-1"
      - "demo-2"
    matchLabels:
      storage.sys/cluster: "demo"
