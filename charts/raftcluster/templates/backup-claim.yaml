{{- if include "raftcluster.backupClaim" . }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ include "raftcluster.backupClaim" . }}
  namespace: {{ .Release.Namespace | quote }}
  # Backups must outlive the release, whichever tool removes it.
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: {{ toJson .Values.backupClaim.accessModes }}
  {{- with .Values.backupClaim.storageClassName }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backupClaim.size }}
{{- end }}
