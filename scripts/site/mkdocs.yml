# Zensical's configuration for `make site`. Paths are those of the repository.
site_name: RaftCluster
docs_dir: pages
site_dir: html
theme:
  # With a font of its own, the theme would send each reader to a third party.
  font: false
  features: [content.code.copy, navigation.footer, search.highlight]
validation:
  invalid_links: true
  invalid_link_anchors: true
markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # These are GitHub's anchors, which the links in the pages use.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
nav:
  - Overview: README.md
  - Index: docs/README.md
  - Start:
      - docs/start/raftcluster-or-etcd.md
      - docs/start/kind.md
      - docs/start/quickstart.md
      - docs/start/install.md
      - docs/start/docker.md
      - docs/start/joint-consensus.md
  - Use:
      - docs/use/applications.md
      - docs/use/etcd-api.md
      - docs/use/http-api.md
      - docs/use/java-client.md
      - docs/use/locks.md
      - docs/use/guarantees.md
      - docs/use/moving-from-etcd.md
  - Recipes:
      - docs/recipes/control-plane.md
      - docs/recipes/application-chart.md
      - docs/recipes/helm-etcd.md
  - Operate:
      - docs/operate/production.md
      - docs/operate/clusters.md
      - docs/operate/storage.md
      - docs/operate/security.md
      - docs/operate/certificates.md
      - docs/operate/backup.md
      - docs/operate/buckets.md
      - docs/operate/platforms.md
      - docs/operate/restore.md
      - docs/operate/monitoring.md
      - docs/operate/upgrade.md
      - docs/operate/replicas.md
      - docs/operate/gitops.md
      - docs/operate/standalone.md
  - Repair:
      - docs/repair/not-ready.md
      - docs/repair/slow.md
      - docs/repair/alerts.md
      - docs/repair/messages.md
      - docs/repair/usage-and-undo.md
      - docs/repair/lost-member.md
      - docs/repair/lost-majority.md
      - docs/repair/switch.md
  - Reference:
      - docs/reference/api.md
      - docs/reference/conditions.md
      - docs/reference/configuration.md
      - docs/reference/etcd-flags.md
      - docs/reference/metrics.md
      - The operator's chart: charts/raftcluster-operator/README.md
      - A cluster's chart: charts/raftcluster/README.md
      - Admin API and connections: raft-node/server/README.md
      - The operator's rules: operator/README.md
      - examples/README.md
      - examples/go/README.md
  - Internals:
      - docs/internals/performance.md
      - docs/internals/architecture.md
      - docs/internals/protocol.md
      - docs/internals/specification.md
      - docs/internals/linearizability.md
      - docs/internals/testing.md
      - CONTRIBUTING.md
  - CHANGELOG.md
  - Security policy: SECURITY.md
