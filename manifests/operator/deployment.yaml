apiVersion: apps/v1
kind: Deployment
metadata:
  name: raftcluster-operator
  namespace: raftcluster-system
  labels:
    app.kubernetes.io/name: raftcluster-operator
spec:
  # Only the replica that holds the Lease is active. With 2, failover takes at most 15 s.
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: raftcluster-operator
  template:
    metadata:
      labels:
        app: raft-operator
        app.kubernetes.io/name: raftcluster-operator
    spec:
      serviceAccountName: raftcluster-operator
      # The operator stops quickly. A longer period would delay the deletion of its namespace.
      terminationGracePeriodSeconds: 10
      # Otherwise Kubernetes could set RAFT_OPERATOR_* variables for a Service named raft-operator.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: docker.io/local/raft-operator:latest
          imagePullPolicy: IfNotPresent
          env:
            - name: RAFT_OPERATOR_LEADER_ELECTION
              value: "true"
            - name: RAFT_OPERATOR_LEASE_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RAFT_OPERATOR_HEALTH_ADDRESS
              value: 0.0.0.0
          ports:
            - name: health
              containerPort: 8081
          # Startup can take minutes on a busy machine.
          startupProbe:
            httpGet:
              path: /health
              port: health
            periodSeconds: 1
            failureThreshold: 600
          readinessProbe:
            httpGet:
              path: /health
              port: health
            periodSeconds: 5
          # Not /health: restarting the operator does not help when the API server is unreachable.
          livenessProbe:
            tcpSocket:
              port: health
            periodSeconds: 10
          resources:
            requests:
              cpu: 50m
              memory: 192Mi
            limits:
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
