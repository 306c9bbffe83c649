"""Runs etcd's tests/common against one member of etcd and of this project, and compares the results."""

import argparse
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
from pathlib import Path

from etcd_wrapper import SEVERAL_MEMBERS
from stores import ROOT
from suites import HERE, Results, prepare

OUT = ROOT / "target/test-etcd-common"
MODULE = "go.etcd.io/etcd/tests/v3"
# The go.mod in this directory pins the release of the tests.
PINS = HERE / "robustness"
# This test reads the debug log of Go's HTTP/2 library, and so cannot judge another server.
LEFT_OUT = ("TestAuthority",)


class EtcdTests:
    def __init__(self) -> None:
        shutil.rmtree(OUT, ignore_errors=True)
        (OUT / "bin").mkdir(parents=True)
        prepare("go", "test", "-tags=e2e", "-vet=off", "-c", "-o", OUT / "suite", f"{MODULE}/common", cwd=PINS)
        version, source = prepare("go", "list", "-m", "-f", "{{.Version}}\n{{.Dir}}", MODULE, cwd=PINS).splitlines()
        self.source = Path(source) / "common"
        self.programs = Path(prepare(ROOT / "scripts/test/build-etcd", version.removeprefix("v"), cwd=ROOT).strip())
        self.jdk = prepare(ROOT / "bin/find-jdk", cwd=ROOT).strip()
        for tool in ("etcdctl", "etcdutl"):
            (OUT / "bin" / tool).symlink_to(self.programs / tool)

    def names(self, pattern: str) -> list[str]:
        return [it for it in prepare(OUT / "suite", f"-test.list={pattern}", cwd=self.source).split() if it not in LEFT_OUT]

    def run(self, test: str, store: str) -> Results:
        """Gives each test its own process, because the suite skips all tests after one has leaked a goroutine."""
        log = OUT / f"{test}-{store}.log"
        command: list[str | Path] = [OUT / "suite", "-test.v", f"-test.run=^{test}$", "-test.timeout=10m", f"-bin-dir={OUT / 'bin'}"]
        # The suite passes hardly any variables on, so the settings go into the program that it starts.
        words = ["env", f"RAFT_JAVA_HOME={self.jdk}", sys.executable, HERE / "etcd_wrapper.py", store, self.programs / "etcd"]
        (OUT / "bin/etcd").write_text(f'#!/bin/sh\nexec {shlex.join(map(str, words))} "$@"\n')
        (OUT / "bin/etcd").chmod(0o755)
        variables = {name: value for name, value in os.environ.items() if not name.startswith("ETCD")} | {"E2E_TEST_MINIMAL": "true"}
        with log.open("wb") as output:
            subprocess.run(command, cwd=self.source, env=variables, stdout=output, stderr=output, check=False)
        return cases(log.read_text(errors="replace"))


def cases(output: str) -> Results:
    """Returns the innermost cases with one member. A case that began and has no verdict has failed."""
    parts = re.split(r"^=== RUN +(\S+)$", output, flags=re.MULTILINE)
    begun = dict(zip(parts[1::2], parts[2::2], strict=True))
    verdicts = {name: verdict for verdict, name in re.findall(r"^ *--- (\w+): (\S+)", output, re.MULTILINE)}
    return {
        name: verdicts.get(name) == "PASS"
        for name, text in begun.items()
        if SEVERAL_MEMBERS not in text and verdicts.get(name) != "SKIP" and not any(it.startswith(name + "/") for it in begun)
    }


def accepted_differences() -> set[str]:
    """Each row of the README's table must quote the manual, so that no difference is hidden from users."""
    table = (HERE / "README.md").read_text().partition("| etcd's test | the manual says |\n|---|---|\n")[2].partition("\n\n")[0]
    manual = (ROOT / "docs/use/etcd-api.md").read_text()
    rows = [row.split("|")[1:3] for row in table.splitlines()]
    return {test for tests, quote in rows if quote.strip() in manual for test in re.findall(r"`([^`]+)`", tests)}


def main() -> int:
    parser = argparse.ArgumentParser(prog="test-etcd-common", description=__doc__)
    parser.add_argument("tests", nargs="?", default=".", help="a regular expression for the names of the tests")
    pattern = parser.parse_args().tests
    if not shutil.which("go"):
        parser.error("etcd's tests need Go 1.27 or later: https://go.dev/doc/install")
    suite, accepted = EtcdTests(), accepted_differences()
    rows: list[tuple[Results, Results]] = []
    problems = []
    for test in suite.names(pattern):
        there = suite.run(test, "etcd")
        if not there:
            continue
        ours = suite.run(test, "raftcluster")
        here = {case: ours.get(case, False) for case in there}
        rows.append((there, here))
        print(f"{test}: of {len(there)}, {sum(there.values())} passed on etcd and {sum(here.values())} here", flush=True)
        problems += [f"{case} fails on etcd, so it proves nothing" for case in there if not there[case]]
        if test not in accepted:
            problems += [f"{case} fails here: see {OUT / test}-raftcluster.log" for case in here if not here[case]]
        elif all(here.values()):
            problems.append(f"{test} passes: remove it from the differences in {HERE / 'README.md'}")
    if not rows:
        parser.error(f"no test with one member matches {pattern}")
    for store, results in zip(("etcd", "RaftCluster"), zip(*rows, strict=True), strict=True):
        tests, passed = sum(all(it.values()) for it in results), sum(sum(it.values()) for it in results)
        print(f"{store} passed {tests} of {len(results)} tests, and {passed} of their {sum(map(len, results))} cases")
    for problem in problems:
        print("test-etcd-common:", problem, file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    for ending in (signal.SIGINT, signal.SIGTERM):
        signal.signal(ending, lambda number, _: sys.exit(128 + number))
    sys.exit(main())
