# How many operators: one acts, the others stand by. With 2, the next takes over within 15 s.
replicas: 1

image:
  # As make docker-push writes it: registry.example.com/team/raft-operator.
  repository: docker.io/local/raft-operator
  # Empty: the version of the operator, 0.1.0.
  tag: latest
  pullPolicy: IfNotPresent
  pullSecrets: []

# Only these namespaces, and no right in any other. Empty: all.
watchNamespaces: []

# Needs the Prometheus operator: what it scrapes, alerts, and dashboards for the Grafana beside it.
monitoring:
  enabled: false
  # Web address of your copy of the folder docs/. The runbook_url of each alert begins with it.
  docsUrl: ""
  # Labels of the PodMonitors and the PrometheusRule. kube-prometheus-stack selects by the name of its own release.
  labels:
    release: kube-prometheus-stack

# Log format of the operator: text, or json with one object per line. For members, set RAFT_LOG_FORMAT in spec.env.
logFormat: text

serviceAccount:
  # Default: the name of the release.
  name: ""
  annotations: {}

podLabels: {}
podAnnotations: {}
# OpenShift chooses the user itself: there, set runAsUser and runAsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
resources:
  requests:
    cpu: 50m
    memory: 192Mi
  limits:
    memory: 256Mi

nodeSelector: {}
tolerations: []
affinity: {}
