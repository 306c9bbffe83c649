"""Stands in for the program etcd in etcd's own tests. Its arguments are the store to run, the real etcd, and etcd's flags."""

import os
import signal
import socket
import subprocess
import sys
import time
import urllib.request
from contextlib import ExitStack, suppress
from pathlib import Path
from urllib.parse import urlsplit

SEVERAL_MEMBERS = "this case needs several members"


def free_ports(*flags: str) -> list[str]:
    with ExitStack() as sockets:
        return [f"{flag}={sockets.enter_context(socket.create_server(('127.0.0.1', 0))).getsockname()[1]}" for flag in flags]


def is_ready(port: int | None) -> bool:
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with suppress(OSError), direct.open(f"http://127.0.0.1:{port}/readyz", timeout=5):
        return True
    return False


def run_member(flags: dict[str, str]) -> int:
    """Ignores the flags that a member has no counterpart for, so the tests that rely on them fail."""
    url = flags["--listen-client-urls"]
    port = urlsplit(url).port
    program = Path(__file__).resolve().parents[2] / "bin/raft-node"
    command = [str(program), "--single", f"--data-dir={flags['--data-dir']}", f"--etcd-port={port}", f"--advertise-etcd-url={url}"]
    member = subprocess.Popen(command + free_ports("--client-port", "--peer-port", "--admin-port"))
    signal.signal(signal.SIGTERM, lambda *_: member.terminate())
    while member.poll() is None and not is_ready(port):
        time.sleep(0.05)
    if member.poll() is None:
        # The tests wait for this line of etcd's log.
        print("ready to serve client requests", flush=True)
    return member.wait()


def main() -> int:
    store, etcd, *words = sys.argv[1:]
    flags = {name: value for name, _, value in (word.partition("=") for word in words)}
    if "," in flags.get("--initial-cluster", ""):
        print(SEVERAL_MEMBERS)
        return 1
    if "--version" in flags or store == "etcd":
        os.execv(etcd, [etcd, *words])
    return run_member(flags)


if __name__ == "__main__":
    sys.exit(main())
