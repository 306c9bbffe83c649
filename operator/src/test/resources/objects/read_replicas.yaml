---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    storage.sys/digest: "c8cc255259e12b06"
  labels:
    app: "raft-kv"
    app.kubernetes.io/name: "raft-node"
    app.kubernetes.io/managed-by: "raftcluster-operator"
    storage.sys/cluster: "demo"
    app.kubernetes.io/instance: "demo"
  name: "demo-read"
  namespace: "default"
  ownerReferences:
  - apiVersion: "storage.sys/v1"
    kind: "RaftCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/instance: "demo-read"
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
        app.kubernetes.io/instance: "demo-read"
    spec:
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
        - name: "RAFT_READ_REPLICA"
          value: "true"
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
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: "demo-read"
            storage.sys/cluster: "demo"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: "demo-read"
            storage.sys/cluster: "demo"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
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
      - ephemeral:
          volumeClaimTemplate:
            spec:
              accessModes:
              - "ReadWriteOnce"
              resources:
                requests:
                  storage: "1Gi"
              volumeMode: "Filesystem"
        name: "data"
  updateStrategy:
    type: "RollingUpdate"
