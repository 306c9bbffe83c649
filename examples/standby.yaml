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
    endpoints: ["http://demo-client:8080"]
    # If the primary uses authentication or TLS, create a Secret with the keys that it needs:
    #   kubectl create secret generic primary --from-literal=username=root \
    #     --from-file=password --from-file=ca.crt --from-file=tls.crt --from-file=tls.key
    # secretName: primary
