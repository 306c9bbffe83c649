"""Two PostgreSQL servers under Patroni lose first the leader of their store, then their primary."""

import contextlib
import json
import os
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

from stores import HOSTS, Cluster, eventually, request
from suites import Results, Suite, prepare

TTL_SECONDS = 20
PORT = 15432
# PostgreSQL refuses to run as root.
USER = "postgres" if os.geteuid() == 0 else None


class Server:
    def __init__(self, host: str, home: Path, cluster: Cluster) -> None:
        self.host = host
        self.data = home / host
        self.log = cluster.directory / f"patroni-{host}.log"
        settings = {
            "scope": "tour",
            "name": host,
            "etcd3": {"hosts": [f"{member}:2379" for member in HOSTS]},
            "restapi": {"listen": f"{host}:8008", "connect_address": f"{host}:8008"},
            "bootstrap": {"dcs": {"ttl": TTL_SECONDS, "loop_wait": 2, "retry_timeout": 9}},
            "watchdog": {"mode": "off"},
            "postgresql": {
                "listen": f"{host}:{PORT}",
                "connect_address": f"{host}:{PORT}",
                "data_dir": str(self.data),
                "bin_dir": prepare("pg_config", "--bindir").strip(),
                "pgpass": str(home / f"{host}.pgpass"),
                "authentication": {"superuser": {"username": "postgres"}, "replication": {"username": "replicator"}},
                "pg_hba": ["host all all 127.0.0.0/8 trust", "host replication all 127.0.0.0/8 trust"],
                "parameters": {"unix_socket_directories": ""},
            },
        }
        file = home / f"{host}.yaml"
        file.write_text(json.dumps(settings))
        with self.log.open("wb") as log:
            self.patroni = subprocess.Popen(["patroni", file], cwd=home, user=USER, stdout=log, stderr=log)

    def sql(self, statement: str) -> str:
        command = ["psql", "-XAt", "-h", self.host, "-p", str(PORT), "-U", "postgres", "-c", statement]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout.strip()

    def last_contact(self) -> int:
        """When Patroni last reached the store, in seconds since 1970. Fails unless this is the primary."""
        return int(request(f"http://{self.host}:8008/primary")["dcs_last_seen"])

    def kill(self) -> None:
        if self.patroni.returncode is None:
            self.patroni.kill()
            self.patroni.wait()
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                os.kill(int((self.data / "postmaster.pid").read_text().split()[0]), signal.SIGQUIT)


def tour(cluster: Cluster) -> Results:
    replicates, stays, fails_over = "a replica follows", "the primary outlives the store's leader", "the replica takes over"
    results = dict.fromkeys((replicates, stays, fails_over), False)
    with contextlib.ExitStack() as cleanup:
        home = Path(cleanup.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        if USER:
            shutil.chown(home, USER)
        try:
            primary = Server(HOSTS[0], home, cluster)
            cleanup.callback(primary.kill)
            eventually("a primary", primary.last_contact)
            primary.sql("create table kept as select 42")
            replica = Server(HOSTS[1], home, cluster)
            cleanup.callback(replica.kill)
            results[replicates] = eventually(replicates, lambda: replica.sql("table kept")) == "42"

            cluster.kill(cluster.leader())
            expiry = primary.last_contact() + TTL_SECONDS
            eventually(stays, lambda: primary.last_contact() > expiry + 5)
            results[stays] = "demot" not in primary.log.read_text().lower() and replica.sql("select pg_is_in_recovery()") == "t"

            primary.kill()
            eventually(fails_over, lambda: replica.sql("insert into kept values (1)"))
            results[fails_over] = replica.sql("select count(*) from kept") == "2"
        except TimeoutError as error:
            (cluster.directory / "tests.log").write_text(f"{error}\n")
    return results


def patroni() -> Suite:
    prepare("patroni", "--version")
    return tour
