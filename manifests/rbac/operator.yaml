# The operator's permissions in all namespaces. To restrict it to its own namespace, use
# manifests/namespaced. To restrict it to several, bind the ClusterRole with a RoleBinding in each,
# and pass --namespaces. The Lease is always in the operator's own namespace.
apiVersion: v1
kind: Namespace
metadata:
  name: raftcluster-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
    app.kubernetes.io/name: raftcluster-operator
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: raftcluster-operator
  namespace: raftcluster-system
  labels:
    app.kubernetes.io/name: raftcluster-operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: raftcluster-operator
  labels:
    app.kubernetes.io/name: raftcluster-operator
rules:
  # Optional: to see where members and their volumes are.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  # patch: to keep a volume after a forced recovery, or if retainStorage is set.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, patch]
  # patch: to add the finalizer, and to record in an annotation which disk a request refers to.
  # delete: to orphan a cluster's pods and claims when the CRD is being deleted.
  - apiGroups: [storage.sys]
    resources: [raftclusters]
    verbs: [get, list, watch, patch, delete]
  - apiGroups: [storage.sys]
    resources: [raftclusters/status]
    verbs: [patch]
  # create, delete: to start scheduled backups, and to remove expired ones.
  # patch: to copy the result into an annotation, which survives a restore without the status.
  - apiGroups: [storage.sys]
    resources: [raftbackups]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [storage.sys]
    resources: [raftbackups/status]
    verbs: [patch]
  - apiGroups: [storage.sys]
    resources: [raftusers]
    verbs: [get, list, watch]
  - apiGroups: [storage.sys]
    resources: [raftusers/status]
    verbs: [patch]
  # Some API servers require this permission for owner references with blockOwnerDeletion.
  - apiGroups: [storage.sys]
    resources: [raftclusters/finalizers]
    verbs: [update]
  # delete: to recreate an object whose immutable fields must change. Pods and claims are kept.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  # For each cluster's admin API secret and certificates. The operator reads Secrets by name, so it
  # needs no permission to list them.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, patch, delete]
  # To publish each cluster's CA, and to withdraw it when TLS is turned off.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, create, patch, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, patch, delete]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, list]
  # To match the labels in a cluster's spec.grants.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: raftcluster-operator
  labels:
    app.kubernetes.io/name: raftcluster-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: raftcluster-operator
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: raftcluster-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: raftcluster-operator-leases
  namespace: raftcluster-system
  labels:
    app.kubernetes.io/name: raftcluster-operator
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: raftcluster-operator-leases
  namespace: raftcluster-system
  labels:
    app.kubernetes.io/name: raftcluster-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: raftcluster-operator-leases
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: raftcluster-system
