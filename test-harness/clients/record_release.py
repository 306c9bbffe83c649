"""Records what one release stores: record_release.py RELEASE_DIRECTORY FILE.zip

RELEASE_DIRECTORY is a built checkout, and etcdctl must be on the PATH. The file gets the data
directory of a killed member, a backup and a log archive if the release has those, and the keys that
the release itself reported. StoredReleasesTest opens all such files.
"""

import json
import shutil
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

HOST = "127.0.8.1"
CLUSTER = "11111111-2222-3333-4444-555555555555"
ETCD_LEVEL = 3
BACKUP_LEVEL = 8


def http(port: int, path: str, body: bytes | None = None, method: str | None = None) -> Any:
    request = urllib.request.Request(f"http://{HOST}:{port}{path}", body, method=method)
    kind = "octet-stream" if method == "PUT" else "json"
    request.add_header("Content-Type", f"application/{kind}")
    with urllib.request.urlopen(request, timeout=30) as response:
        return json.load(response)


def etcdctl(*words: str, given: str = "", check: bool = True) -> str:
    command = ["etcdctl", f"--endpoints={HOST}:2379", "--command-timeout=30s", *words]
    return subprocess.run(command, input=given, text=True, capture_output=True, check=check).stdout


def wait_for(condition: Callable[[], object]) -> None:
    for _ in range(600):
        try:
            if condition():
                return
        except OSError:
            pass
        time.sleep(0.1)
    raise TimeoutError("the member or its archive did not get there within a minute")


def keys() -> list[dict[str, Any]]:
    fields = ("key", "value", "createRevision", "revision", "version")
    return [{name: item[name] for name in fields} for item in http(8080, "/kv")["items"]]


def grant() -> str:
    return etcdctl("lease", "grant", "100000000").split()[1]


def write_first_half(level: int) -> None:
    for key, value in (("a", "1"), ("b", "2"), ("a", "3"), ("gone", "4")):
        http(8080, f"/kv/{key}", value.encode(), "PUT")
    http(8080, "/kv/gone", method="DELETE")
    if level >= ETCD_LEVEL:
        etcdctl("put", "leased", "5", f"--lease={grant()}")
        etcdctl("txn", given='value("a") = "3"\n\nput t/1 6\nput t/2 7\n\n\n')
        etcdctl("compaction", "3")
        etcdctl("user", "add", "alice:password")


def write_second_half(level: int) -> None:
    """Includes commands whose effect a later feature level has changed."""
    http(8080, "/kv/b", b"8", "PUT")
    if level >= ETCD_LEVEL:
        etcdctl("del", "t/1")
        etcdctl("txn", given=f"\nput long-bound 9\ndel x {'y' * 4097}\n\n\n", check=False)
        lease = grant()
        for number in range(18):
            etcdctl("put", f"large/{number}", f"--lease={lease}", given="0" * 1_000_000)
        etcdctl("txn", given="\nput large-deletion 10\ndel large/ large0\n\n\n", check=False)
        etcdctl("lease", "revoke", lease)
        wait_for(lambda: not etcdctl("get", "large/", "--prefix", "--keys-only").strip())
    http(8080, "/kv/last", b"11", "PUT")


def has_archived(store: Path) -> bool:
    committed = http(9090, "/admin/status")["commitIndex"]
    last = [int(file.name.split("-")[1].split(".")[0]) for file in store.glob("*-log/*.log")]
    return bool(max(last, default=0) >= committed)


def record(node: Path, work: Path, processes: list[subprocess.Popen[bytes]]) -> dict[str, Any]:
    flags = ["--name=n0", f"--data-dir={work / 'data'}", f"--bind-address={HOST}"]
    processes.append(subprocess.Popen([node, *flags], stdout=subprocess.DEVNULL))
    wait_for(lambda: http(9090, "/admin/status"))
    member = http(9090, "/admin/status")["member"]
    first = {"clusterId": CLUSTER, "operatorEpoch": 1, "member": member}
    http(9090, "/admin/bootstrap", json.dumps(first).encode())
    wait_for(lambda: http(8080, "/health/ready"))
    time.sleep(8)  # The leader raises the feature level within five seconds.
    level = http(9090, "/admin/status").get("featureLevel", 1)
    level = level["present"] if isinstance(level, dict) else level
    write_first_half(level)
    expected = {"level": level, "backup": keys()}
    store = work / "store"
    if level >= BACKUP_LEVEL:
        store.mkdir()
        place = [f"--store={store}", "--cluster=demo", f"--member=http://{HOST}:9090"]
        subprocess.run([node, "backup", "--name=middle", "--order=1", *place], check=True)
        processes.append(subprocess.Popen([node, "archive", *place], stdout=subprocess.DEVNULL))
        http(8080, "/kv/archived", b"0", "PUT")
        wait_for(lambda: has_archived(store))
    elif level >= ETCD_LEVEL:
        etcdctl("snapshot", "save", str(work / "saved.snapshot"))
    write_second_half(level)
    if level >= BACKUP_LEVEL:
        wait_for(lambda: has_archived(store))
    return expected | {"latest": keys()}


def main(release: Path, file: Path) -> None:
    processes: list[subprocess.Popen[bytes]] = []
    with tempfile.TemporaryDirectory() as directory:
        work = Path(directory)
        try:
            expected = record(release / "bin/raft-node", work, processes)
        finally:
            for process in processes:
                process.kill()
                process.wait()
        (work / "expected.json").write_text(json.dumps(expected, indent=1))
        shutil.make_archive(str(file.with_suffix("")), "zip", work)


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]))
