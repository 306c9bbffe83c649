# The name of the RaftCluster. If empty, it is the name of the release.
# Another name means another, empty cluster.
name: ""

image:
  # The repository that make docker-push pushes to, such as registry.example.com/team/raft-node.
  repository: local/raft-node
  # If empty, the tag is the chart's appVersion. For a digest, set spec.image.
  tag: ""
  # Pods run only on Kubernetes nodes of this architecture, or on all if it is empty.
  # auto means the one that make docker-build has built in this checkout. Without such a build, it
  # means all for local/raft-node, and amd64 for other repositories.
  # A required node affinity in spec.affinity takes its place.
  architecture: auto

# Labels and annotations of the RaftCluster itself, such as storage.sys/replace-member.
labels: {}
annotations: {}

# Any field that `kubectl explain raftcluster.spec` lists. To remove a default, set its field
# to false, as in "backup: false". null works too, but Argo CD and Flux may drop it.
spec:
  replicas: 3
  storageSize: 10Gi
  healing:
    afterSeconds: 600
  electionTimeoutMs: 1000
  resources:
    # Unless you set it, the memory request equals the limit.
    requests:
      cpu: 500m
    # This holds about 800 MiB of data. A CPU limit would cause elections.
    limits:
      memory: 2Gi
  # A secretName takes the place of selfSigned. "tls: false" needs "access: open", which also
  # drops the login.
  tls:
    selfSigned: true
  # Unless the destination names a place, backups go to the claim that backupClaim describes.
  backup:
    schedule: "0 3 * * *"
    archive: true
    retention:
      keepLast: 7
      keepDays: 30
  env:
    - {name: RAFT_LOG_FORMAT, value: json}
  # The chart adds prometheus.io/scheme, to match tls. If you name the metricsPort here, it is http.
  podAnnotations:
    prometheus.io/scrape: "true"
    prometheus.io/port: "8080"

# Requires three Kubernetes nodes for the voters, and prefers different zones.
# spec.topologySpreadConstraints takes its place.
spread: true

# The claim NAME-backups, which stays when the release is uninstalled.
backupClaim:
  size: 100Gi
  # If empty, the default storage class is used.
  storageClassName: ""
  # The archive pod and the backup pods write at the same time, from any Kubernetes node.
  accessModes: [ReadWriteMany]

# RaftUsers by name, each with the fields of its spec. For example:
#   checkout: {prefixes: [{prefix: checkout/, quota: {bytes: 100Mi}}]}
users: {}
