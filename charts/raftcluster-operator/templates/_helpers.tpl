{{- define "operator.serviceAccount" -}}
{{ .Values.serviceAccount.name | default .Release.Name }}
{{- end }}

{{- define "operator.labels" -}}
app.kubernetes.io/name: raftcluster-operator
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- /* Cluster-scoped names include the namespace, because releases in different namespaces can have the same name. */}}
{{- define "operator.clusterName" -}}
{{ printf "%s-%s" .Release.Namespace .Release.Name }}
{{- end }}

{{- define "operator.selector" -}}
app.kubernetes.io/name: raftcluster-operator
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- /* The same rules as manifests/rbac/operator.yaml: a test compares them. */}}
{{- define "operator.rules" -}}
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
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, patch, delete]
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
{{- end }}
