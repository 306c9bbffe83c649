# Health rules for Argo CD, as a patch for its ConfigMap:
#   kubectl -n argocd patch configmap argocd-cm --patch-file manifests/gitops/argocd-health.yaml
data:
  resource.customizations.health.storage.sys_RaftCluster: |
    local status = obj.status or {}
    local conditions = {Stalled = {}, UpToDate = {}, Ready = {}}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    if status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "the operator has not seen this spec yet"}
    elseif conditions.Stalled.status == "True" then
      return {status = "Degraded", message = conditions.Stalled.message}
    elseif conditions.UpToDate.status ~= "True" then
      return {status = "Progressing", message = conditions.UpToDate.message}
    -- A hibernated cluster serves no clients, so it is never Ready.
    elseif obj.spec.replicas == 0 or conditions.Ready.status == "True" then
      return {status = "Healthy", message = conditions.Ready.message}
    end
    return {status = "Progressing", message = conditions.Ready.message}
  resource.customizations.health.storage.sys_RaftBackup: |
    local status = obj.status or {}
    local conditions = {Stalled = {}, Complete = {}}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    -- The backups of release 0.3.0 and earlier have no observedGeneration.
    if status.observedGeneration ~= nil and status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "the operator has not seen this spec yet"}
    elseif conditions.Stalled.status == "True" then
      return {status = "Degraded", message = conditions.Stalled.message}
    end
    local health = {Succeeded = "Healthy", Failed = "Degraded"}
    return {status = health[status.phase] or "Progressing", message = conditions.Complete.message}
  resource.customizations.health.storage.sys_RaftUser: |
    local status = obj.status or {}
    local conditions = {Stalled = {}, Ready = {}}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    if status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "the operator has not seen this spec yet"}
    elseif conditions.Stalled.status == "True" then
      return {status = "Degraded", message = conditions.Stalled.message}
    -- A sync must not wait for a cluster that is meant to be hibernated or a standby.
    elseif conditions.Ready.status == "True" or conditions.Ready.reason == "ClusterInactive" then
      return {status = "Healthy", message = conditions.Ready.message}
    end
    return {status = "Progressing", message = conditions.Ready.message}
