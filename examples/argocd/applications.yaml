# The operator and one cluster under Argo CD. See docs/operate/gitops.md.
# Replace the repository with your copy of this one, and the registry with that of `make docker-push`.
# Delete the cluster's Application before the operator's, because only the operator can release it.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: raftcluster-operator
  namespace: argocd
  finalizers: [resources-finalizer.argocd.argoproj.io]
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: raftcluster-system}
  source:
    repoURL: https://git.example.com/team/raftcluster.git
    targetRevision: main
    path: charts/raftcluster-operator
    helm:
      valuesObject:
        image: {repository: registry.example.com/team/raft-operator}
  syncPolicy:
    automated: {prune: true, selfHeal: true}
    syncOptions: [CreateNamespace=true, ServerSideApply=true]
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: orders
  namespace: argocd
  finalizers: [resources-finalizer.argocd.argoproj.io]
  annotations:
    argocd.argoproj.io/sync-wave: "1" # A parent Application creates this one last, and deletes it first.
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: orders}
  source:
    repoURL: https://git.example.com/team/raftcluster.git
    targetRevision: main
    path: charts/raftcluster
    helm:
      valuesObject:
        # With a tag of its own, the cluster does not change together with the operator.
        image: {repository: registry.example.com/team/raft-node, tag: 0.7.0}
        spec: {replicas: 3}
  syncPolicy:
    automated: {prune: true, selfHeal: true}
    # The first attempts may come before the operator's CRDs. Never add Force or Replace.
    syncOptions: [CreateNamespace=true, SkipDryRunOnMissingResource=true]
    retry: {limit: 6, backoff: {duration: 5s, factor: 2, maxDuration: 1m}}
