apiVersion: storage.sys/v1
kind: RaftCluster
metadata:
  name: {{ include "raftcluster.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  {{- with .Values.labels }}
  labels: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec: {{- include "raftcluster.spec" . | nindent 2 }}
