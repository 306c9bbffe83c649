# A starting point for production, for about 800 MiB of data. See docs/operate/production.md.
# It needs three Kubernetes nodes.
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: production
spec:
  replicas: 3
  image: local/raft-node:0.7.0
  storageSize: 10Gi
  # Replace a member whose Kubernetes node has been lost for ten minutes, and keep voters apart.
  healing: {afterSeconds: 600}
  # Network volumes and other zones answer more slowly than the default of 300 ms assumes.
  electionTimeoutMs: 1000
  # There is no CPU limit, because a throttled leader causes elections.
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}
  tls:
    selfSigned: true # Or secretName, for your own certificate.
  # The scheduler does not look at images, so name the architecture of yours: amd64 or arm64.
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - {key: kubernetes.io/arch, operator: In, values: [amd64]}
  # The instance label leaves out read replicas, which could keep a voter from its volume's node.
  topologySpreadConstraints:
    - topologyKey: kubernetes.io/hostname
      maxSkew: 1
      minDomains: 3
      whenUnsatisfiable: DoNotSchedule
      # A tainted or cordoned node must not count as an empty place.
      nodeTaintsPolicy: Honor
      labelSelector:
        matchLabels: {storage.sys/cluster: production, app.kubernetes.io/instance: production}
    - topologyKey: topology.kubernetes.io/zone
      maxSkew: 1
      whenUnsatisfiable: ScheduleAnyway
      nodeTaintsPolicy: Honor
      labelSelector:
        matchLabels: {storage.sys/cluster: production, app.kubernetes.io/instance: production}
  backup:
    schedule: "0 3 * * *"
    archive: true
    retention: {keepLast: 7, keepDays: 30}
    # A bucket also survives the loss of the Kubernetes cluster: see backup-s3.yaml.
    destination:
      persistentVolumeClaim: {claimName: production-backups}
  env:
    - {name: RAFT_LOG_FORMAT, value: json}
  # For a Prometheus that discovers pods by annotation. With the Prometheus Operator, apply
  # manifests/monitoring instead, which also has the alerts and the dashboards.
  podAnnotations:
    prometheus.io/scrape: "true"
    prometheus.io/scheme: https
    prometheus.io/port: "8080"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: production-backups
spec:
  # The archive pod and the backup pods write at the same time, from any Kubernetes node.
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 100Gi}
