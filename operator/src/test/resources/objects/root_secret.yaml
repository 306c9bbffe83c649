---
apiVersion: "v1"
kind: "Secret"
metadata:
  annotations:
    storage.sys/digest: "1b4e24635fa5d4da"
  labels:
    app: "raft-kv"
    app.kubernetes.io/name: "raft-node"
    app.kubernetes.io/managed-by: "raftcluster-operator"
    storage.sys/cluster: "demo"
    app.kubernetes.io/instance: "demo"
  name: "demo-raft-root"
  namespace: "default"
  ownerReferences:
  - apiVersion: "storage.sys/v1"
    kind: "RaftCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000001"
type: "Opaque"
