# Health rules for Flux. Copy them into the Kustomization or HelmRelease that applies your clusters.
# Flux evaluates them only once status.observedGeneration has caught up, and keeps waiting while
# none of them is true.
spec:
  healthCheckExprs:
    - apiVersion: storage.sys/v1
      kind: RaftCluster
      inProgress: has(metadata.deletionTimestamp) || !has(status.conditions)
      failed: status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')
      # A hibernated cluster serves no clients, so it is never Ready.
      current: >-
        status.conditions.exists(c, c.type == 'UpToDate' && c.status == 'True') &&
        (spec.replicas == 0 || status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
    - apiVersion: storage.sys/v1
      kind: RaftBackup
      inProgress: has(metadata.deletionTimestamp) || !has(status.conditions)
      failed: >-
        status.phase == 'Failed' ||
        status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')
      current: status.phase == 'Succeeded'
    - apiVersion: storage.sys/v1
      kind: RaftUser
      inProgress: has(metadata.deletionTimestamp) || !has(status.conditions)
      failed: status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')
      # A sync must not wait for a cluster that is meant to be hibernated or a standby.
      current: >-
        status.conditions.exists(c, c.type == 'Ready' && (c.status == 'True' || c.reason == 'ClusterInactive'))
