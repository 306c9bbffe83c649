"""New clusters of three members on loopback addresses, of etcd or of this project."""

import json
import os
import shutil
import socket
import subprocess
import time
import urllib.request
import uuid
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, Self

ROOT = Path(__file__).resolve().parents[2]
NET = os.environ.get("CLIENTS_NET", "127.5.0")
HOSTS = [f"{NET}.{number}" for number in (1, 2, 3)]
# Clients talk to a follower, because a follower has more ways to differ from etcd than the leader.
FOLLOWER = HOSTS[1]


def request(url: str, body: object = None) -> Any:
    """Sends JSON by POST, or GET without a body, and returns the JSON of the answer."""
    data = None if body is None else json.dumps(body).encode()
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with direct.open(urllib.request.Request(url, data, {"Content-Type": "application/json"}), timeout=30) as answer:
        return json.load(answer)


def eventually[T](what: str, attempt: Callable[[], T | None], seconds: int = 180) -> T:
    """Returns the first true result. A failed request or command counts as "not yet"."""
    deadline = time.monotonic() + seconds
    failure = None
    while time.monotonic() < deadline:
        try:
            if result := attempt():
                return result
        except (OSError, subprocess.CalledProcessError) as error:
            failure = error
        time.sleep(0.2)
    raise TimeoutError(f"{what}: not within {seconds} s") from failure


def status(host: str) -> Any:
    return request(f"http://{host}:2379/v3/maintenance/status", {})


class Cluster(ABC):
    """Runs inside a with statement. The first member leads at the start."""

    def __init__(self, directory: Path, flags: Sequence[str] = ()) -> None:
        self.directory = directory
        self.flags = flags
        self.members: dict[str, subprocess.Popen[bytes]] = {}

    @abstractmethod
    def command(self, host: str) -> list[str]: ...

    @abstractmethod
    def form(self) -> None: ...

    def __enter__(self) -> Self:
        shutil.rmtree(self.directory, ignore_errors=True)
        self.directory.mkdir(parents=True)
        try:
            for host in HOSTS:
                self.start(host)
            self.form()
            eventually("all members serve", lambda: all("leader" in status(host) for host in HOSTS))
            eventually("a first lease", lambda: request(f"http://{FOLLOWER}:2379/v3/lease/grant", {"TTL": 1}))
        except BaseException:
            self.__exit__()
            raise
        return self

    def start(self, host: str) -> None:
        # The suites delete keys, so they must never reach a store that was there before.
        with socket.socket() as probe:
            if probe.connect_ex((host, 2379)) == 0:
                raise OSError(f"{host}:2379 is in use: stop that program, or set CLIENTS_NET")
        with open(self.directory / f"{host}.log", "ab") as log:
            command = [*self.command(host), *self.flags, f"--data-dir={self.directory / host}"]
            self.members[host] = subprocess.Popen(command, stdout=log, stderr=log)

    def __exit__(self, *_: object) -> None:
        for host in list(self.members):
            self.kill(host)

    def kill(self, host: str) -> None:
        member = self.members.pop(host)
        member.kill()
        member.wait()
        shutil.rmtree(self.directory / host, ignore_errors=True)

    def leader(self) -> str:
        def leads(host: str) -> bool:
            seen = status(host)
            return bool(seen.get("leader") == seen["header"]["member_id"])

        return eventually("a leader", lambda: next(filter(leads, self.members), None))


class Etcd(Cluster):
    def command(self, host: str) -> list[str]:
        return [
            os.environ["ETCD_BIN"],
            f"--name={host}",
            f"--listen-client-urls=http://{host}:2379",
            f"--advertise-client-urls=http://{host}:2379",
            f"--listen-peer-urls=http://{host}:2380",
            f"--initial-advertise-peer-urls=http://{host}:2380",
            "--initial-cluster=" + ",".join(f"{peer}=http://{peer}:2380" for peer in HOSTS),
        ]

    def form(self) -> None:
        first = eventually("the first member", lambda: status(HOSTS[0]))["header"]["member_id"]
        request(f"http://{self.leader()}:2379/v3/maintenance/transfer-leadership", {"targetID": first})


class RaftCluster(Cluster):
    def command(self, host: str) -> list[str]:
        name = host.rpartition(".")[2]
        return [str(ROOT / "bin/raft-node"), f"--name={name}", f"--peer-host={NET}.{{name}}", f"--bind-address={host}"]

    def form(self) -> None:
        admin = f"http://{HOSTS[0]}:9090/admin"
        order = {"clusterId": str(uuid.uuid4()), "operatorEpoch": 1}

        def step(name: str, **fields: object) -> None:
            index = request(f"{admin}/status")["configuration"]["index"]
            body = {**order, "expectedConfigurationIndex": index, **fields}
            eventually(name, lambda: request(f"{admin}/{name}", body))

        members = eventually("three processes", lambda: [request(f"http://{host}:9090/admin/status")["member"] for host in HOSTS])
        request(f"{admin}/bootstrap", {**order, "member": members[0]})
        for learner in members[1:]:
            step("add-learner", member=learner)
        eventually("catch-up", lambda: request(f"{admin}/catch-up", {**order, "timeoutMillis": 5000})["caughtUp"])
        step("enter-joint", voters=members)
        step("commit-new")
