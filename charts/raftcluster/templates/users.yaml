{{- range $name, $spec := .Values.users }}
---
apiVersion: storage.sys/v1
kind: RaftUser
metadata:
  name: {{ $name | quote }}
  namespace: {{ $.Release.Namespace | quote }}
spec:
  cluster: {{ include "raftcluster.name" $ | quote }}
  {{- omit $spec "cluster" | toYaml | nindent 2 }}
{{- end }}
