apiVersion: v2
name: raftcluster-operator
description: Runs RaftClusters, replicated key-value stores, and changes their members through joint consensus.
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.30.0-0"
keywords: [raft, operator, key-value]
