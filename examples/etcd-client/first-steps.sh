#!/bin/sh
# Uses a RaftCluster with etcdctl. First run this in another terminal:
#   kubectl port-forward service/demo-client 2379
# It also works with the member of "make store".
set -eu
export ETCDCTL_ENDPOINTS="${ETCDCTL_ENDPOINTS:-http://127.0.0.1:2379}"

etcdctl put greeting hello
etcdctl get greeting

# Write the key only if it still has the expected value.
etcdctl txn <<'TXN'
value("greeting") = "hello"

put greeting "good morning"

get greeting

TXN

# Attach a key to a lease. The key is deleted when the lease expires or is revoked.
lease=$(etcdctl lease grant 60 | awk '{ print $2 }')
etcdctl put --lease="$lease" here "for a minute"
etcdctl lease timetolive --keys "$lease"
etcdctl lease revoke "$lease"

# Run a command while holding a lock.
etcdctl lock tidying echo "my turn"
