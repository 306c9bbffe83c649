# A cluster that is backed up to a bucket every night at 03:00. Create its Secret first:
#   kubectl create secret generic backup-keys --from-literal=AWS_ACCESS_KEY_ID=… --from-literal=AWS_SECRET_ACCESS_KEY=…
apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: production
spec:
  replicas: 3
  image: local/raft-node:latest
  storageSize: 10Gi
  resources:
    requests:
      cpu: 100m
    limits:
      memory: 1Gi
  backup:
    schedule: "0 3 * * *"
    timeZone: Europe/Berlin
    retention:
      keepLast: 7
      keepDays: 30
    # A restore drill tests the newest backup on Sundays at 05:00. The default is once a day.
    drill: "0 5 * * 0"
    destination:
      s3:
        bucket: example-backups
        prefix: raft
        region: eu-central-1
        credentialsSecret: backup-keys
        # endpoint: https://minio.example:9000
