# The operator and one cluster under Flux. See docs/operate/gitops.md.
# Replace the repository with your copy of this one, and the registry in releases/ with that of
# `make docker-push`.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: raftcluster, namespace: flux-system}
spec:
  url: https://git.example.com/team/raftcluster.git
  ref: {branch: main}
  interval: 1m
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: raftcluster, namespace: flux-system}
spec:
  sourceRef: {kind: GitRepository, name: raftcluster}
  path: examples/flux/releases
  prune: true
  interval: 1m
  timeout: 15m
  # A HelmRelease checks health only during a release. These checks also report a later outage.
  # When you remove a release, remove its lines here too, or Flux waits for it.
  healthChecks:
    - {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, name: raftcluster-operator, namespace: flux-system}
    - {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, name: orders, namespace: flux-system}
    - {apiVersion: storage.sys/v1, kind: RaftCluster, name: orders, namespace: orders}
  healthCheckExprs:
    - apiVersion: storage.sys/v1
      kind: RaftCluster
      inProgress: has(metadata.deletionTimestamp) || !has(status.conditions)
      failed: status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')
      # A hibernated cluster serves no clients, so it is never Ready.
      current: >-
        status.conditions.exists(c, c.type == 'UpToDate' && c.status == 'True') &&
        (spec.replicas == 0 || status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
