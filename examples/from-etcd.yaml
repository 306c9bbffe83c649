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
  # A certificate that etcd's clients accept for the address that they call.
  # If they use plain text, write "access: open" instead, and close the cluster after the move.
  tls:
    secretName: etcd-tls
  replicaOf:
    kind: etcd
    endpoints: ["https://etcd:2379"]
    # Create this Secret with the keys that etcd needs:
    #   kubectl create secret generic etcd-access --from-literal=username=root \
    #     --from-file=password --from-file=ca.crt --from-file=tls.crt --from-file=tls.key
    secretName: etcd-access
