# Number of operator pods. One is active and the others stand by.
replicas: 2

image:
  # The repository that make docker-push pushes to, such as registry.example.com/team/raft-operator.
  repository: docker.io/local/raft-operator
  # If empty, the tag is the operator's version, 0.7.0.
  tag: ""
  # For local/raft-operator, IfNotPresent becomes Never, because you load that image yourself.
  pullPolicy: IfNotPresent
  pullSecrets: []

# Namespaces that the operator watches. It gets no permissions in others. If empty, it watches all.
watchNamespaces: []

# Gives Kubernetes' roles admin, edit and view their usual rights to RaftClusters, RaftBackups and RaftUsers.
userRoles: false

# Installs scrape targets, alerts and Grafana dashboards. Requires the Prometheus operator.
monitoring:
  enabled: false
  # URL of your copy of the docs/ directory. It is the prefix of each alert's runbook_url.
  docsUrl: ""
  # Labels of the PodMonitors and the PrometheusRule. kube-prometheus-stack selects them by its own release name.
  labels:
    release: kube-prometheus-stack

# Log format of the operator: text, or json with one object per line. For members, set RAFT_LOG_FORMAT in spec.env.
logFormat: text

# Further variables of the operator's container, such as {name: RAFT_OPERATOR_LOG_LEVEL, value: DEBUG}.
env: []

serviceAccount:
  # Defaults to the release name.
  name: ""
  annotations: {}

podLabels: {}
podAnnotations: {}
# The image sets the user 65532. A fixed runAsUser would be refused by OpenShift.
podSecurityContext:
  runAsNonRoot: true
  seccompProfile:
    type: RuntimeDefault
# The heap takes up to half of the memory limit. The default suffices for 300 clusters.
resources:
  requests:
    cpu: 50m
    memory: 256Mi
  limits:
    memory: 512Mi

nodeSelector: {}
# The pods also tolerate a not-ready or unreachable node for 10 s, unless an entry has that key.
tolerations: []
# Without a podAntiAffinity, the pods prefer different nodes and zones.
affinity: {}
