{{- define "raftcluster.name" -}}
{{ .Values.name | default .Release.Name }}
{{- end }}

{{/* The name of the chart's own backup claim, or nothing if the cluster needs none. */}}
{{- define "raftcluster.backupClaim" -}}
{{- if and .Values.spec.backup (not (omit ((.Values.spec.backup | default dict).destination | default dict) "encryption")) -}}
{{ include "raftcluster.name" . }}-backups
{{- end }}
{{- end }}

{{- define "raftcluster.scheme" -}}
{{ if .Values.spec.tls }}https{{ else }}http{{ end }}
{{- end }}

{{- define "raftcluster.spread" -}}
- topologyKey: kubernetes.io/hostname
  maxSkew: 1
  minDomains: 3
  whenUnsatisfiable: DoNotSchedule
  nodeTaintsPolicy: Honor
  labelSelector: &voters
    matchLabels:
      storage.sys/cluster: {{ include "raftcluster.name" . | quote }}
      app.kubernetes.io/instance: {{ include "raftcluster.name" . | quote }}
- topologyKey: topology.kubernetes.io/zone
  maxSkew: 1
  whenUnsatisfiable: ScheduleAnyway
  nodeTaintsPolicy: Honor
  labelSelector: *voters
{{- end }}

{{- define "raftcluster.architecture" -}}
{{- if eq (toString .Values.image.architecture) "auto" -}}
{{ .Files.Get "built-architecture" | trim | default (eq .Values.image.repository "local/raft-node" | ternary "" "amd64") }}
{{- else -}}
{{ .Values.image.architecture }}
{{- end }}
{{- end }}

{{- define "raftcluster.affinity" -}}
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
        - matchExpressions:
            - {key: kubernetes.io/arch, operator: In, values: [{{ include "raftcluster.architecture" . }}]}
{{- end }}

{{/* The user's spec, with the defaults that depend on the name or on other values. */}}
{{- define "raftcluster.spec" -}}
{{- $spec := deepCopy .Values.spec }}
{{- $scheme := include "raftcluster.scheme" . }}

{{- /* Argo CD and Flux drop a null from their values, so false removes a default too. */}}
{{- range $parent := list $spec ($spec.backup | default dict) ($spec.resources | default dict) }}
  {{- range list "backup" "env" "healing" "limits" "podAnnotations" "requests" "resources" "retention" "schedule" "tls" }}
    {{- if eq (toString (get $parent .)) "false" }}{{ $_ := unset $parent . }}{{ end }}
  {{- end }}
{{- end }}

{{- if and (not $spec.tls) (ne (toString $spec.access) "open") }}
  {{- fail "spec.tls is off, but a closed cluster always has TLS: remove that value, or set spec.access=open, with which every pod can read and write all keys unless you set spec.auth" }}
{{- end }}

{{- if not $spec.image }}
  {{- $_ := set $spec "image" (printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion)) }}
{{- end }}

{{- if include "raftcluster.architecture" . }}
  {{- $_ := merge $spec (include "raftcluster.affinity" . | fromYaml) }}
{{- end }}

{{- with (($spec.resources).limits).memory }}
  {{- $_ := merge $spec.resources (dict "requests" (dict "memory" .)) }}
{{- end }}

{{- if ($spec.tls).secretName }}
  {{- $_ := unset $spec.tls "selfSigned" }}
{{- end }}

{{- if hasKey ($spec.podAnnotations | default dict) "prometheus.io/scrape" }}
  {{- if and $spec.metricsPort (eq (int $spec.metricsPort) (int (get $spec.podAnnotations "prometheus.io/port"))) }}
    {{- $scheme = "http" }}
  {{- end }}
  {{- $_ := merge $spec.podAnnotations (dict "prometheus.io/scheme" $scheme) }}
{{- end }}

{{- with include "raftcluster.backupClaim" . }}
  {{- $_ := set $spec.backup "destination" (merge (dict "persistentVolumeClaim" (dict "claimName" .)) ($spec.backup.destination | default dict)) }}
{{- end }}

{{- if and .Values.spread (not (hasKey $spec "topologySpreadConstraints")) }}
  {{- $_ := set $spec "topologySpreadConstraints" (include "raftcluster.spread" . | fromYamlArray) }}
{{- end }}

{{- /* Helm keeps a null that removes no default. */}}
{{- range $field, $value := $spec }}
  {{- if kindIs "invalid" $value }}{{ $_ := unset $spec $field }}{{ end }}
{{- end }}

{{- toYaml $spec }}
{{- end }}
