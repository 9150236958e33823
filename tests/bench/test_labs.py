#!/usr/bin/python3
"""Compares tests that each start a new ensemble of three: the JUnit extension with Curator's TestingCluster, and the pytest
plugin with the cluster of kazoo's harness. A test connects, creates a znode and closes its session. Its time includes the
start and the end of its ensemble. All tests of one kind run in one process.

    test_labs.py VIV [--tests 50]

It needs Maven, and Debian's kazoo. It exits with 1 unless Vivarium is 10 times faster in both comparisons.
"""
import argparse
import contextlib
import logging
import os
import pathlib
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
sys.path[:0] = [str(ROOT / "tests/applications"), str(ROOT / "app/pytest")]

import maven  # noqa: E402
from kazoo.client import KazooClient  # noqa: E402
from kazoo.testing.common import ZookeeperCluster  # noqa: E402
from pytest_vivarium.lab import temporary_lab  # noqa: E402

TARGET = 10


def java_seconds(folder, tests):
    """Returns the times of the tests with the extension, and with Curator."""
    jars = maven.resolve((HERE / "test_labs/pom.xml").read_text())
    sources = HERE / "test_labs/Starts.java", *(ROOT / "app/junit/src/main").rglob("*.java")
    maven.run("javac", "-proc:none", "-cp", jars, "-d", folder, *sources)

    def run(kind):
        output = subprocess.check_output(["java", "-cp", f"{jars}:{folder}", "Starts", kind, str(tests)], cwd=folder, text=True)
        return [float(line) for line in output.split()]

    return run("vivarium"), run("curator")


@contextlib.contextmanager
def plugin_lab(folder):
    with temporary_lab(folder, 3) as lab:
        yield lab.connect_string


@contextlib.contextmanager
def kazoo_cluster(folder):
    cluster = ZookeeperCluster(install_path=str(folder), classpath=maven.zookeeper(), size=3)
    cluster.start()
    try:
        yield ",".join(server.address for server in cluster)
    finally:
        cluster.terminate()


def python_seconds(ensemble, folder, tests):
    times = []
    for _ in range(tests):
        start = time.monotonic()
        with ensemble(folder) as hosts:
            # Without a short delay, the client's backoff would add to the time of a cluster that starts slowly.
            client = KazooClient(hosts, connection_retry={"max_tries": -1, "max_delay": 0.1})
            client.start(120)
            client.create("/test")
            client.stop()
            client.close()
        times.append(time.monotonic() - start)
    return times


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("viv", type=pathlib.Path)
    parser.add_argument("--tests", type=int, default=50)
    arguments = parser.parse_args()
    os.environ["PATH"] = f"{arguments.viv.resolve().parent}{os.pathsep}{os.environ['PATH']}"
    logging.disable()  # The harness logs each refused connection, and the output of its servers.
    maven.zookeeper()  # A download must not count as the first start.

    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        results = {"JUnit, Curator's TestingCluster": java_seconds(folder, arguments.tests),
                   "pytest, kazoo's harness": [python_seconds(each, folder, arguments.tests) for each in (plugin_lab, kazoo_cluster)]}

    print(f"| Comparison | {arguments.tests} tests, Vivarium | The other | Factor | First test, Vivarium | The other |")
    print("|---|---|---|---|---|---|")
    for title, (ours, theirs) in results.items():
        factor = sum(theirs) / sum(ours)
        print(f"| {title} | {sum(ours):.1f} s | {sum(theirs):.1f} s | {factor:.1f} | {ours[0]:.2f} s | {theirs[0]:.2f} s |")
    return 0 if all(sum(theirs) >= TARGET * sum(ours) for ours, theirs in results.values()) else 1


if __name__ == "__main__":
    sys.exit(main())
