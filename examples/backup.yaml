# Backs up the cluster "demo" to a volume:
#   kubectl apply -f examples/backup.yaml
#   kubectl get raftbackups
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 5Gi
---
apiVersion: storage.sys/v1
kind: RaftBackup
metadata:
  name: first
spec:
  cluster: demo
  destination:
    persistentVolumeClaim:
      claimName: backups
