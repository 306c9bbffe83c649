# A cluster, a user with a quota, and a pod that writes as that user. See docs/use/applications.md.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: shop
spec:
  replicas: 3
  image: local/raft-node:latest
---
apiVersion: storage.sys/v1
kind: RaftUser
metadata:
  name: checkout
spec:
  cluster: shop
  login: password
  prefixes:
    - prefix: checkout/
      quota: {keys: 10000, bytes: 20Mi}
    - prefix: prices/
      access: read
---
apiVersion: v1
kind: Pod
metadata:
  name: checkout
spec:
  restartPolicy: OnFailure
  containers:
    - name: etcdctl
      image: registry.k8s.io/etcd:3.6.5-0
      command: [etcdctl, put, checkout/greeting, hello]
      envFrom:
        - secretRef: {name: checkout-raft-user}
      volumeMounts:
        - {name: store, mountPath: /etc/raft-user, readOnly: true}
  volumes:
    - name: store
      secret: {secretName: checkout-raft-user}
