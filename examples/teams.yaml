# A cluster that two teams share, each from its own namespace. See docs/use/applications.md.
# The namespaces stores, team-a and team-b must exist.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: shared
  namespace: stores
spec:
  replicas: 3
  image: local/raft-node:latest
  grants:
    - namespaces: [team-a, team-b]
      prefix: teams/{namespace}/
      readPrefixes: [prices/]
      quota: {keys: 10000, bytes: 20Mi}
---
apiVersion: storage.sys/v1
kind: RaftUser
metadata:
  name: app
  namespace: team-a
spec:
  cluster: shared
  clusterNamespace: stores
---
apiVersion: v1
kind: Pod
metadata:
  name: app
  namespace: team-a
spec:
  restartPolicy: OnFailure
  containers:
    - name: etcdctl
      image: registry.k8s.io/etcd:3.6.5-0
      command: [etcdctl, put, teams/team-a/greeting, hello]
      envFrom:
        - secretRef: {name: app-raft-user}
      volumeMounts:
        - {name: store, mountPath: /etc/raft-user, readOnly: true}
  volumes:
    - name: store
      secret: {secretName: app-raft-user}
