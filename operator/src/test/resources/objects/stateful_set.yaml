---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    storage.sys/digest: "500d2031e07ced8f"
    storage.sys/pod-restart-wish: "9392c296246cbf47"
    storage.sys/pod-template-wish: "72b8138e5775d3be"
    storage.sys/raftcluster-generation: "1"
  labels:
    app: "raft-kv"
    app.kubernetes.io/name: "raft-node"
    app.kubernetes.io/managed-by: "raftcluster-operator"
    storage.sys/cluster: "demo"
    app.kubernetes.io/instance: "demo"
  name: "demo"
  namespace: "default"
  ownerReferences:
  - apiVersion: "storage.sys/v1"
    kind: "RaftCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minReadySeconds: 0
  ordinals:
    start: 0
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 3
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      storage.sys/cluster: "demo"
  serviceName: "demo-peers"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "tmp"
      labels:
        app: "raft-kv"
        app.kubernetes.io/name: "raft-node"
        app.kubernetes.io/managed-by: "raftcluster-operator"
        storage.sys/cluster: "demo"
        app.kubernetes.io/instance: "demo"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: "demo"
                  storage.sys/cluster: "demo"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: "demo"
                  storage.sys/cluster: "demo"
              topologyKey: "kubernetes.io/hostname"
            weight: 50
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "RAFT_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "RAFT_PLACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "RAFT_DATA_DIR"
          value: "/data"
        - name: "RAFT_PEER_HOST"
          value: "{name}.demo-peers.$(RAFT_PLACE).svc"
        - name: "RAFT_ELECTION_TIMEOUT_MILLIS"
          value: "300"
        - name: "RAFT_SNAPSHOT_INTERVAL"
          value: "30s"
        - name: "RAFT_ADMIN_SECRETS"
          value: "/etc/raft-node/admin/accepted"
        - name: "RAFT_SAFETY_MODE"
          value: "safe"
        image: "local/raft-node:latest"
        imagePullPolicy: "Never"
        livenessProbe:
          failureThreshold: 30
          httpGet:
            path: "/health/live"
            port: "client"
            scheme: "HTTP"
          initialDelaySeconds: 0
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 10
        name: "raft-node"
        ports:
        - containerPort: 8080
          name: "client"
          protocol: "TCP"
        - containerPort: 9000
          name: "peer"
          protocol: "TCP"
        - containerPort: 9090
          name: "admin"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/health/ready"
            port: "client"
            scheme: "HTTP"
          initialDelaySeconds: 0
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 600
          httpGet:
            path: "/health/live"
            port: "client"
            scheme: "HTTP"
          initialDelaySeconds: 0
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: "/dev/termination-log"
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/data"
          name: "data"
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/raft-node/admin"
          name: "admin-secrets"
          readOnly: true
      dnsPolicy: "ClusterFirst"
      enableServiceLinks: false
      restartPolicy: "Always"
      schedulerName: "default-scheduler"
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "tmp"
      - name: "admin-secrets"
        secret:
          items:
          - key: "accepted"
            path: "accepted"
          optional: true
          secretName: "demo-raft-admin"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      annotations:
        argocd.argoproj.io/compare-options: "IgnoreExtraneous"
        argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        helm.sh/resource-policy: "keep"
        kustomize.toolkit.fluxcd.io/prune: "disabled"
      labels:
        app: "raft-kv"
        app.kubernetes.io/name: "raft-node"
        app.kubernetes.io/managed-by: "raftcluster-operator"
        storage.sys/cluster: "demo"
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
      volumeMode: "Filesystem"
