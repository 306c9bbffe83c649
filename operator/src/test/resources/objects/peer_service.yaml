---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    storage.sys/digest: "795d0da7e2f87038"
  labels:
    app: "raft-kv"
    app.kubernetes.io/name: "raft-node"
    app.kubernetes.io/managed-by: "raftcluster-operator"
    storage.sys/cluster: "demo"
    app.kubernetes.io/instance: "demo"
  name: "demo-peers"
  namespace: "default"
  ownerReferences:
  - apiVersion: "storage.sys/v1"
    kind: "RaftCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  clusterIP: "None"
  ports:
  - appProtocol: "tcp"
    name: "peer"
    port: 9000
    protocol: "TCP"
    targetPort: "peer"
  - appProtocol: "tcp"
    name: "admin"
    port: 9090
    protocol: "TCP"
    targetPort: "admin"
  - appProtocol: "tcp"
    name: "client"
    port: 8080
    protocol: "TCP"
    targetPort: "client"
  - appProtocol: "tcp"
    name: "etcd"
    port: 2379
    protocol: "TCP"
    targetPort: 2379
  publishNotReadyAddresses: true
  selector:
    storage.sys/cluster: "demo"
  sessionAffinity: "None"
  type: "ClusterIP"
