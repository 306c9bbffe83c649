# Deleting a CRD would delete every RaftCluster or RaftUser. This policy therefore keeps both when
# `kubectl delete -k manifests` removes the operator. To delete the CRD too, see docs/start/install.md#removal.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftclusters.storage.sys
  labels:
    app.kubernetes.io/name: raftcluster-operator
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [apiextensions.k8s.io]
        apiVersions: ["*"]
        operations: [DELETE]
        resources: [customresourcedefinitions]
        resourceNames: [raftclusters.storage.sys, raftusers.storage.sys]
  validations:
    - expression: "has(oldObject.metadata.annotations) && 'storage.sys/may-be-deleted' in oldObject.metadata.annotations"
      reason: Forbidden
      message: >-
        the CRD is kept, because every RaftCluster or RaftUser would be deleted with it.
        You can remove and reinstall the operator without deleting the CRD. To delete the CRD too, see "Removal" in docs/start/install.md
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftclusters.storage.sys
  labels:
    app.kubernetes.io/name: raftcluster-operator
spec:
  policyName: raftclusters.storage.sys
  validationActions: [Deny]
