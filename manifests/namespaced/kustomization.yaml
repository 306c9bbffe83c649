# Installs an operator that manages only its own namespace, and has no permissions elsewhere.
# Only the first command needs a cluster administrator:
#   kubectl apply --server-side -k manifests/crd
#   (cd manifests/namespaced && kustomize edit set namespace team-a)   # or edit "namespace" below
#   kubectl apply --server-side -k manifests/namespaced
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: default
resources:
  - ../rbac
  - ../operator
patches:
  # The namespace already exists, and must not be deleted when the operator is removed.
  - patch: |-
      $patch: delete
      apiVersion: v1
      kind: Namespace
      metadata:
        name: raftcluster-system
  - target:
      kind: ClusterRole
    options:
      allowKindChange: true
    patch: |-
      - {op: replace, path: /kind, value: Role}
      # A Role cannot grant access to Nodes or PersistentVolumes.
      - {op: test, path: /rules/0/resources/0, value: nodes}
      - {op: remove, path: /rules/0}
      - {op: test, path: /rules/0/resources/0, value: persistentvolumes}
      - {op: remove, path: /rules/0}
  - target:
      kind: ClusterRoleBinding
    options:
      allowKindChange: true
    patch: |-
      - {op: replace, path: /kind, value: RoleBinding}
      - {op: replace, path: /roleRef/kind, value: Role}
  - target:
      kind: Deployment
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: RAFT_OPERATOR_NAMESPACES
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
