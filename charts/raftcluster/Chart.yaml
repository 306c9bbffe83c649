apiVersion: v2
name: raftcluster
description: A replicated key-value store with the etcd API, TLS and backups. Needs raftcluster-operator.
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.30.0-0"
keywords: [raft, etcd, key-value]
