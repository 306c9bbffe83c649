# A read-only standby that copies the cluster in examples/raftcluster-safe.yaml.
# To promote it: kubectl patch raftcluster standby --type=merge -p '{"spec":{"replicaOf":null}}'
# See docs/operate/replicas.md#a-standby-cluster.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: standby
spec:
  replicas: 3
  image: local/raft-node:latest
  storageSize: 1Gi
  resources:
    requests:
      cpu: 100m
    limits:
      memory: 512Mi
  replicaOf:
    endpoints: ["https://demo-client:8080"]
    # Root's login and the CA. For a primary elsewhere, copy this Secret from there.
    secretName: demo-raft-root
