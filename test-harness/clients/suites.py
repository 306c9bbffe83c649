"""Fetches each client with its package manager, and runs its tests against FOLLOWER."""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

from stores import FOLLOWER, ROOT, Cluster, request

HERE = Path(__file__).resolve().parent
OUT = ROOT / "target/test-clients"
ENDPOINT = f"http://{FOLLOWER}:2379"

# Whether each test passed, by its name. Skipped tests are left out.
Results = dict[str, bool]
Suite = Callable[[Cluster], Results]


def prepare(*command: str | Path, cwd: Path = OUT) -> str:
    return subprocess.run(command, cwd=cwd, check=True, stdout=subprocess.PIPE, text=True).stdout


def suite(command: list[str | Path], cwd: Path, line: str, **variables: str) -> Suite:
    """A command whose output has a line for each test, with the groups `name` and `passed`."""

    def run(cluster: Cluster) -> Results:
        log = cluster.directory / "tests.log"
        with log.open("ab") as output:
            start = output.tell()
            ended = subprocess.run(command, cwd=cwd, env=os.environ | variables, stdout=output, stderr=output, timeout=1800, check=False)
        # Failed tests give 1, or 101 in Rust. A suite that aborts on both stores would otherwise show no difference.
        if ended.returncode not in (0, 1, 101):
            raise OSError(f"the suite aborted with exit code {ended.returncode}: see {log}")
        results: Results = {}
        for found in re.finditer(line, log.read_bytes()[start:].decode(errors="replace"), re.MULTILINE):
            results[found["name"]] = results.get(found["name"], True) and bool(found["passed"])
        return results

    return run


def redirect(file: Path, default: str, replacement: str) -> None:
    """Changes the fixed address in a fetched file, so that no test reaches a store on localhost."""
    text, count = re.subn(default, replacement, file.read_text())
    if count == 0:
        raise OSError(f"{file} does not contain {default}: adapt suites.py to this release")
    file.write_text(text)


def fresh(name: str) -> Path:
    directory = OUT / "sources" / name
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    return directory


def pip(*arguments: str | Path) -> None:
    if not (OUT / "python/bin/pip").exists():
        prepare(sys.executable, "-m", "venv", "python")
    prepare(OUT / "python/bin/python", "-m", "pip", "--quiet", "--disable-pip-version-check", *arguments)


def pytest(source: Path, tests: str, **variables: str) -> Suite:
    pip("install", "pytest==9.2.0", "pytest-timeout==2.4.0")
    command: list[str | Path] = [OUT / "python/bin/python", "-m", "pytest", "-rA", "--timeout=120", tests]
    return suite(command, source, r"^(?:(?P<passed>PASSED)|FAILED|ERROR) \S+?::(?P<name>\S+)", **variables)


def python_etcd3() -> Suite:
    source = fresh("etcd3")
    # The client's messages need an early protobuf, and its locks an early tenacity.
    pip("install", "grpcio", "protobuf==3.20.3", "tenacity==6.3.1", "hypothesis", "mock", "six")
    pip("download", "--no-deps", "--no-binary=etcd3", "--dest", source, "etcd3==0.12.0")
    prepare("tar", "--strip-components=1", "-xf", "etcd3-0.12.0.tar.gz", cwd=source)
    redirect(source / "etcd3/client.py", "host='localhost'", f"host='{FOLLOWER}'")
    # Each example starts etcdctl. Current releases of Hypothesis reject the suite's fixtures.
    settings = "deadline=None, max_examples=5, suppress_health_check=list(__import__('hypothesis').HealthCheck)"
    redirect(source / "tests/test_etcd3.py", "deadline=None", settings)
    path = f"{Path(os.environ['ETCD_BIN']).parent}{os.pathsep}{os.environ['PATH']}"
    return pytest(source, "tests", PYTHON_ETCD_HTTP_URL=ENDPOINT, TEST_ETCD_VERSION="v3.3", PATH=path)


def etcd3gw() -> Suite:
    source = fresh("etcd3gw")
    # Python would keep using bytecode from before the redirect, if size and second are unchanged.
    pip("install", "--no-compile", "--target", source, "etcd3gw==2.8.0", "oslotest")
    redirect(source / "etcd3gw/client.py", "(['\"])localhost\\1", f"'{FOLLOWER}'")
    return pytest(source, "etcd3gw/tests/test_etcd3gw.py", TOOZ_TEST_HTTP_URL=ENDPOINT)


def go_module(name: str, module: str) -> Path:
    """Copies a module out of Go's cache, which is read-only."""
    source = fresh(name)
    cached = json.loads(prepare("go", "mod", "download", "-json", module))["Dir"]
    shutil.copytree(cached, source, dirs_exist_ok=True)
    prepare("chmod", "-R", "u+w", source)
    return source


def go_test(source: Path, package: str, *build_flags: str, first: str = "^$", parallel: str = "^$", **variables: str) -> Suite:
    """Compares subtests too, because a test that fails on both stores would hide a difference.

    Tests share the store, so they run in turn, except for the subtests of those that match parallel.
    The test that matches first gets the store while it is new.
    """
    program = source / package / "suite.test"
    prepare("go", "test", "-mod=mod", "-vet=off", *build_flags, "-c", "-o", program, package, cwd=source)
    line = r"^ *--- (?:(?P<passed>PASS)|FAIL): (?P<name>\S+)"
    selections = [
        [f"-test.run={first}"],
        ["-test.parallel=16", f"-test.run={parallel}"],
        ["-test.parallel=1", f"-test.skip={first}|{parallel}"],
    ]
    parts = [suite([program, "-test.v", *flags], source / package, line, STORE_ENDPOINT=ENDPOINT, **variables) for flags in selections]
    return lambda cluster: {test: passed for part in parts for test, passed in part(cluster).items()}


APISERVER = "k8s.io/apiserver@v0.38.0"


def kubernetes(package: str) -> Suite:
    source = go_module("kubernetes", APISERVER)
    shutil.copy(HERE / "go/external_store.go", source / "pkg/storage/etcd3/testserver/test_server.go")
    # TestCorrectness expects to begin at revision 1.
    # The key of TestGet would expire while one of its subtests waits. While those of Watch wait,
    # its siblings would empty and compact the store under its watch cache.
    return go_test(source, f"./pkg/storage/{package}", first="^TestCorrectness$", parallel="^TestGet$|^TestWatch$/././^Watch$")


def cilium() -> Suite:
    source = go_module("cilium", "github.com/cilium/cilium@v1.20.6")
    address = f"-ldflags=-X github.com/cilium/cilium/pkg/kvstore.etcdDummyAddress={ENDPOINT}"
    packages = ["kvstore", "kvstore/allocator", "kvstore/store"]
    parts = {package: go_test(source, f"./pkg/{package}", address, INTEGRATION_TESTS="1") for package in packages}
    return lambda cluster: {f"{package}/{test}": passed for package, part in parts.items() for test, passed in part(cluster).items()}


def rust() -> Suite:
    fetcher = fresh("rust-fetcher")
    prepare("cargo", "init", "--quiet", "--vcs=none", cwd=fetcher)
    prepare("cargo", "add", "--quiet", "etcd-client@=0.21.1", cwd=fetcher)
    crates = json.loads(prepare("cargo", "metadata", "--quiet", "--format-version=1", cwd=fetcher))["packages"]
    source = fresh("rust")
    shutil.copytree(next(Path(it["manifest_path"]).parent for it in crates if it["name"] == "etcd-client"), source, dirs_exist_ok=True)
    redirect(source / "tests/testing.rs", "localhost:2379", f"{FOLLOWER}:2379")
    command: list[str | Path] = ["cargo", "test", "--target-dir", OUT / "cargo", "--no-fail-fast", "--test=client", "--test=namespace"]
    prepare(*command, "--quiet", "--no-run", cwd=source)
    # test_cluster adds members.
    command += ["--", "--test-threads=1", "--include-ignored", "--skip=test_cluster"]
    tests = suite(command, source, r"^test (?P<name>\S+) \.\.\. (?:(?P<passed>ok)|FAILED)")

    def run(cluster: Cluster) -> Results:
        request(f"{ENDPOINT}/v3/auth/user/add", {"name": "root", "password": "rootpwd"})
        request(f"{ENDPOINT}/v3/auth/role/add", {"name": "root"})
        request(f"{ENDPOINT}/v3/auth/user/grant", {"user": "root", "role": "root"})
        return tests(cluster)

    return run


def clientv3() -> Suite:
    # The tour lives in the API server's module, to use the client release that Kubernetes pins.
    source = go_module("clientv3", APISERVER)
    (source / "tour").mkdir()
    shutil.copy(HERE / "go/clientv3_test.go", source / "tour")
    return go_test(source, "./tour")


def kvtools() -> Suite:
    source = go_module("kvtools", "github.com/kvtools/etcdv3@v1.0.3")
    redirect(next(source.glob("*_test.go")), "localhost:4001", f"{FOLLOWER}:2379")
    return go_test(source, ".")


def jetcd() -> Suite:
    class_path = fresh("jetcd") / "class-path"
    prepare(ROOT / "mvnw", "-q", "-B", "-f", HERE, "dependency:build-classpath", f"-Dmdep.outputFile={class_path}", cwd=ROOT)
    java = Path(os.environ["JAVA_HOME"], "bin/java")
    command: list[str | Path] = [java, "-cp", class_path.read_text(), "jetcd-tour.java", FOLLOWER]
    return suite(command, HERE, r"^(?:(?P<passed>passed)|failed) (?P<name>[^:\n]+)")


def node_etcd3() -> Suite:
    source = fresh("node")
    prepare("npm", "install", "--silent", "--ignore-scripts", "--prefix", source, "etcd3@1.1.2")
    command: list[str | Path] = ["node", "--test-reporter=tap", "--test-force-exit", HERE / "etcd3-tour.cjs", ENDPOINT]
    return suite(command, source, r"^(?:(?P<passed>ok)|not ok) \d+ - (?P<name>.+)", NODE_PATH=str(source / "node_modules"))
