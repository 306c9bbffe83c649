# Admits what RaftClusters and their operator need where all other traffic is denied. Apply it in
# each namespace with a cluster, and in the operator's:
#   kubectl apply -n NAMESPACE -f manifests/closed-network.yaml
# It includes the rules of network-policy/raft-nodes.yaml. Your clients need their own egress rule.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: raft-nodes-closed
spec:
  # Members, and the pods for backups, restores and kubectl raft.
  podSelector: &raft
    matchLabels:
      app.kubernetes.io/name: raft-node
  policyTypes: [Ingress, Egress]
  ingress:
    # To restrict the HTTP and etcd APIs, list your clients, standbys and Prometheus under "from".
    - ports: &apis
        - {port: 8080, protocol: TCP}
        - {port: 2379, protocol: TCP}
    - from:
        - podSelector: *raft
      ports: &internal
        - {port: 9000, protocol: TCP}
        - {port: 9090, protocol: TCP}
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: raftcluster-operator
      ports:
        - {port: 9090, protocol: TCP}
  egress:
    # DNS may run on the Kubernetes node itself. OpenShift's pods listen on 5353.
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
        - {port: 5353, protocol: UDP}
        - {port: 5353, protocol: TCP}
    - to:
        - podSelector: *raft
      ports: *internal
    # The leader, and a standby's primary. Add the address of any other primary, or of an etcd.
    - to:
        - namespaceSelector: {}
          podSelector: *raft
      ports: *apis
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: raft-backups-closed
spec:
  # The same pods, except for the members.
  podSelector:
    matchLabels:
      app.kubernetes.io/name: raft-node
    matchExpressions:
      - {key: storage.sys/cluster, operator: DoesNotExist}
  policyTypes: [Egress]
  egress:
    # The bucket and its token service. Add the port of a private store or a proxy.
    - ports:
        - {port: 443, protocol: TCP}
    # The agent of EKS Pod Identity, on the Kubernetes node.
    - to:
        - ipBlock: {cidr: 169.254.170.23/32}
      ports:
        - {port: 80, protocol: TCP}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: raftcluster-operator-closed
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: raftcluster-operator
  policyTypes: [Ingress, Egress]
  ingress:
    # Metrics.
    - ports:
        - {port: 8081, protocol: TCP}
  egress:
    # The API server, and DNS.
    - ports:
        - {port: 443, protocol: TCP}
        - {port: 6443, protocol: TCP}
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
        - {port: 5353, protocol: UDP}
        - {port: 5353, protocol: TCP}
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: raft-node
      ports:
        - {port: 9090, protocol: TCP}
