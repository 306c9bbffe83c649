# A cluster that follows the etcd behind the Service "etcd", in order to take its place.
# See docs/use/moving-from-etcd.md.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: kv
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
    kind: etcd
    endpoints: ["http://etcd:2379"]
    # If etcd uses authentication or TLS, create a Secret with the keys that it needs:
    #   kubectl create secret generic etcd-access --from-literal=username=root \
    #     --from-file=password --from-file=ca.crt --from-file=tls.crt --from-file=tls.key
    # secretName: etcd-access
