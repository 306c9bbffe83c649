# A placeholder that keeps a spare Kubernetes node for the cluster of ../production.yaml. Give it a
# member's requests, tolerations and node affinity, and apply it in the cluster's namespace. A new
# member evicts it, and the autoscaler then adds the next spare node. The scheduler evicts the
# placeholder only if the member fits nowhere else, so keep the spread constraints of
# production.yaml.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: placeholder}
value: -1
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: production-spare}
spec:
  selector:
    matchLabels: {app: production-spare}
  template:
    metadata:
      labels: {app: production-spare}
    spec:
      priorityClassName: placeholder
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {storage.sys/cluster: production, app.kubernetes.io/instance: production}
      containers:
        - name: pause
          image: registry.k8s.io/pause:3.10
          resources:
            requests: {cpu: 500m, memory: 2Gi}
