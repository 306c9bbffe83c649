#!/bin/sh
# upgrade.sh [LINK [SETTINGS]]: moves this machine's member to the release that contains this file.
# LINK (/opt/raftcluster) is where raft-node.service finds the program, and SETTINGS
# (/etc/raftcluster/member.env) is its EnvironmentFile. The script can be repeated after a failure.
set -eu
release=$(cd "$(dirname "$0")/../.." && pwd -P)
link=${1:-/opt/raftcluster}
link=${link%/}
settings=${2:-/etc/raftcluster/member.env}
say() { echo "upgrade: $*"; }
fail() {
  say "$@" >&2
  exit 1
}
# An EnvironmentFile is no shell script, so only the two values that the check needs are read.
setting() { sed -n "s/^ *$1 *=//p" "$settings" | tail -n 1 | tr -d "\"' \r"; }
health() { "$release/bin/raft-node" health --bind-address="${address:-0.0.0.0}" --client-port="${port:-8080}"; }

[ -r "$settings" ] && [ -w "$(dirname "$link")" ] || fail "cannot read $settings or replace $link: run this as root, on a member's machine"
[ "$release" != "$(cd "$(dirname "$link")" && pwd -P)/${link##*/}" ] || fail "$link is the installed release: run the script of the new one"
address=$(setting RAFT_BIND_ADDRESS)
port=$(setting RAFT_CLIENT_PORT)
(cd "$release" && cut -d ' ' -f 3 lib/checksums | xargs cksum | cmp -s - lib/checksums) \
  || fail "$release is incomplete: unpack its archive again. The member was not stopped"
"$release/bin/raft-node" --version || fail "$release does not run on this machine. The member was not stopped"
# The start cache is bound to the release's real path, which therefore never changes.
nice "$release/bin/start-cache" make
sync -f "$release"

say "restarting the member"
systemctl stop raft-node
if [ -d "$link" ] && [ ! -L "$link" ] && ! mv -T "$link" "$link-before-$(date +%Y%m%d-%H%M%S)"; then
  systemctl start raft-node
  fail "cannot move $link away, so the member runs its former release again"
fi
ln -sfnT "$release" "$link"
next="See journalctl -u raft-node, and upgrade no other machine until this member is ready"
systemctl start raft-node || fail "the member does not start. $next"
deadline=$(($(date +%s) + 300))
until health; do
  [ "$(date +%s)" -lt $deadline ] || fail "the member is not ready after five minutes. $next"
  sleep 2
done
say "the member runs $release: go on with the next machine"
