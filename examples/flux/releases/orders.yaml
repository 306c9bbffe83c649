apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: orders, namespace: flux-system}
spec:
  dependsOn: [{name: raftcluster-operator}]
  releaseName: orders
  targetNamespace: orders
  interval: 1m
  timeout: 15m
  chart:
    spec:
      chart: charts/raftcluster
      sourceRef: {kind: GitRepository, name: raftcluster}
  # Flux's other remedy for a failure is to uninstall or roll back. Never add force.
  install:
    createNamespace: true
    strategy: {name: RetryOnFailure, retryInterval: 1m}
  upgrade:
    strategy: {name: RetryOnFailure, retryInterval: 1m}
  driftDetection: {mode: enabled}
  values:
    # With a tag of its own, the cluster does not change together with the operator.
    image: {repository: registry.example.com/team/raft-node, tag: 0.7.0}
    spec: {replicas: 3}
  healthCheckExprs:
    - apiVersion: storage.sys/v1
      kind: RaftCluster
      inProgress: has(metadata.deletionTimestamp) || !has(status.conditions)
      failed: status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')
      # A hibernated cluster serves no clients, so it is never Ready.
      current: >-
        status.conditions.exists(c, c.type == 'UpToDate' && c.status == 'True') &&
        (spec.replicas == 0 || status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
