#!/bin/sh
# Uses the key-value API with curl. NODE can be any member, because followers forward to the leader.
#   kubectl port-forward demo-0 8080 &
# On the local test cluster, set MEMBER to a pod's address instead (kubectl get pods -o wide).
set -eu
MEMBER=${MEMBER:-127.0.0.1}
NODE=${NODE:-http://$MEMBER:8080}
# A member asks for no login on a connection from its own loopback address.
curl() { command curl --interface "$MEMBER" "$@"; }

echo "write a key twice:"
curl -fsS -X PUT "$NODE/kv/greeting" -H 'Content-Type: application/json' -d '{"value":"hello"}' && echo
reply=$(curl -fsS -X PUT "$NODE/kv/greeting" -H 'Content-Type: application/json' -d '{"value":"hello, world"}')
echo "$reply"
revision=$(printf '%s' "$reply" | sed 's/.*"revision":\([0-9]*\).*/\1/')

echo "read the latest value, confirmed by a majority:"
curl -fsS "$NODE/kv/greeting?consistency=linearizable" && echo

echo "write only if the key is still at revision $revision:"
curl -fsS -X PUT "$NODE/kv/greeting" -H "If-Match: $revision" -H 'Content-Type: application/json' -d '{"value":"mine"}' && echo
echo "the same condition now fails:"
curl -sS -X PUT "$NODE/kv/greeting" -H "If-Match: $revision" -H 'Content-Type: application/json' -d '{"value":"too late"}' && echo

echo "write two keys atomically:"
curl -fsS -X POST "$NODE/kv" -H 'Content-Type: application/json' \
  -d '{"operations":[{"action":"put","key":"a","value":"1"},{"action":"put","key":"b","value":"2"}]}' && echo

echo "list up to ten keys:"
curl -fsS "$NODE/kv?prefix=&limit=10" && echo

echo "watch all changes from revision 1 for two seconds (server-sent events):"
curl -sS --max-time 2 "$NODE/watch?prefix=&from=1" || true
