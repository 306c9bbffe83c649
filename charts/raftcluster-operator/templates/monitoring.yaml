{{- if .Values.monitoring.enabled }}
{{- $docs := .Values.monitoring.docsUrl | default "docs" | trimSuffix "/" }}
{{- range $file := list "monitoring/podmonitors.yaml" "monitoring/rules.yaml" }}
{{- range $document := splitList "\n---\n" ($.Files.Get $file | replace "runbook_url: docs/" (printf "runbook_url: %s/" $docs)) }}
{{- $labels := dict "metadata" (dict "labels" $.Values.monitoring.labels) }}
---
{{ mustMergeOverwrite (fromYaml $document) $labels | toYaml }}
{{- end }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-dashboards
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "operator.labels" . | nindent 4 }}
    grafana_dashboard: "1"
data:
  {{- (.Files.Glob "monitoring/dashboards/*.json").AsConfig | nindent 2 }}
{{- end }}
