"""Measures usage, changes and rewind on one member with many keys. See make suite NAME=bench-usage."""

import base64
import contextlib
import http.client
import json
import os
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

HOST = "127.0.0.77"
PROGRAM = "bin/raft-node"
PREFIX = "/data/"
BATCH = 100
VALUE_BYTES = 256
RUNS = 5

# A command whose memory grew with the keys would fail with this heap.
CLIENT = os.environ | {"ETCDCTL_ENDPOINTS": f"{HOST}:2379", "RAFT_HEAP": "64m"}


def put(key: str) -> dict[str, str]:
    parts = {"key": key.encode(), "value": os.urandom(VALUE_BYTES)}
    return {name: base64.b64encode(data).decode() for name, data in parts.items()}


def call(connection: http.client.HTTPConnection, method: str, request: object) -> int:
    """Returns the revision of the answer."""
    connection.request("POST", f"/v3/kv/{method}", json.dumps(request).encode())
    answer = json.load(connection.getresponse())
    if "header" not in answer:
        sys.exit(f"bench-usage: {answer}")
    return int(answer["header"]["revision"])


@contextlib.contextmanager
def member() -> Iterator[None]:
    with tempfile.TemporaryDirectory() as directory:
        flags = ["--single", f"--bind-address={HOST}", f"--data-dir={directory}"]
        process = subprocess.Popen(
            [PROGRAM, *flags, "--log-level=error", "--history-retention=1h"],
            env=os.environ | {"RAFT_DIRECT_MEMORY": "4g"},
        )
        try:
            health = [PROGRAM, "health", f"--bind-address={HOST}"]
            while subprocess.run(health, capture_output=True, check=False).returncode:
                if process.poll() is not None:
                    sys.exit("bench-usage: the member did not start")
            yield
        finally:
            process.kill()
            process.wait()


def fill(keys: int) -> int:
    connection = http.client.HTTPConnection(HOST, 2379)
    revision = 0
    for first in range(0, keys, BATCH):
        names = (f"{PREFIX}{first // BATCH % 50}/{first + i:09}" for i in range(BATCH))
        revision = call(connection, "txn", {"success": [{"requestPut": put(n)} for n in names]})
    return revision


def slowest_write(done: threading.Event) -> float:
    connection = http.client.HTTPConnection(HOST, 2379)
    slowest = 0.0
    while not done.wait(0.005):
        start = time.monotonic()
        call(connection, "put", put("/probe"))
        slowest = max(slowest, time.monotonic() - start)
    return slowest


def measure(command: list[str], runs: int = 1) -> float:
    """Prints the cost of a command beside a writer, and returns its median time."""
    seconds = []
    done = threading.Event()
    with ThreadPoolExecutor() as threads:
        writer = threads.submit(slowest_write, done)
        try:
            for _ in range(runs):
                start = time.monotonic()
                subprocess.run(command, env=CLIENT, stdout=subprocess.DEVNULL, check=True)
                seconds.append(time.monotonic() - start)
        finally:
            done.set()
    median = statistics.median(seconds)
    print(f"{' '.join(command[:2]):24} {median:5.1f} s, slowest write {writer.result():.3f} s")
    return median


def main(keys: int) -> None:
    with member():
        print(f"writing {keys:,} keys with values of {VALUE_BYTES} bytes", flush=True)
        revision = fill(keys)
        etcdctl = ["--prefix", PREFIX, "--command-timeout=5m"]
        reading = measure(["etcdctl", "get", *etcdctl], RUNS)
        counting = measure([PROGRAM, "usage", PREFIX], RUNS)
        print(f"usage takes {counting / reading:.2f} times as long as etcdctl get")
        measure(["etcdctl", "del", *etcdctl])
        measure([PROGRAM, "changes", PREFIX, f"--after-revision={revision}"])
        measure([PROGRAM, "rewind", PREFIX, f"--revision={revision}", "--apply"])


if __name__ == "__main__":
    main(int(sys.argv[1]))
