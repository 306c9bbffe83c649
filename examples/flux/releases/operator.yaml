# Remove the clusters before this release, because only the operator can release them.
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: raftcluster-operator, namespace: flux-system}
spec:
  releaseName: raftcluster-operator
  targetNamespace: raftcluster-system
  interval: 1m
  chart:
    spec:
      chart: charts/raftcluster-operator
      sourceRef: {kind: GitRepository, name: raftcluster}
  # By default, an upgrade would leave the CRDs of the former release.
  install: {createNamespace: true, crds: CreateReplace}
  upgrade: {crds: CreateReplace}
  driftDetection: {mode: enabled}
  values:
    image: {repository: registry.example.com/team/raft-operator}
