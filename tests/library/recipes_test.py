#!/usr/bin/env python3
"""Runs a fault search on a test that uses each recipe for acceptable errors in resources/help/testing.md.

    recipes_test.py SOURCE BUILD

Each test creates /ready, which lets a connection error through, and then a job, which it wrongly retries. The search
must pass the first fault, and must fail the second, which duplicates the job.

Debian's Jest cannot be installed together with every Node.js. If jest is not on PATH, Node's own runner takes its place.
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

from library_test import blocks, manual_page
from testing_test import TIMEOUT_SECONDS, junit_command

SOURCE, BUILD = (pathlib.Path(argument).resolve() for argument in sys.argv[1:3])

PYTEST = """
import os
import pytest
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, SessionExpiredError
RECIPE

@pytest.fixture
def zk():
    client = KazooClient(os.environ["ZOOKEEPER_CONNECT"], command_retry={"max_tries": -1})
    client.start()
    client.create("/ready")
    return client

def test_job(zk):
    zk.retry(zk.create, "/ready/job-", sequence=True)
    assert len(zk.get_children("/ready")) == 1, "duplicated job"
"""

JUNIT = """
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import org.apache.zookeeper.*;
import org.junit.jupiter.api.*;

class FaultsTest {
    RECIPE

    @Test void job() throws Throwable {
        tolerating(() -> {
            ZooKeeper zk = new ZooKeeper(System.getenv("ZOOKEEPER_CONNECT"), 30_000, event -> {});
            zk.create("/ready", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            while (true) {
                try {
                    zk.create("/ready/job-", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                    break;
                } catch (KeeperException.ConnectionLossException retried) {
                }
            }
            Assertions.assertEquals(1, zk.getChildren("/ready", false).size(), "duplicated job");
        });
    }
}
"""

# Debian has no ZooKeeper client for Node, so this one uses viv shell, and names its error as node-zookeeper-client does.
JEST = """
globalThis.test ??= require("node:test");
const shell = (...words) => require("child_process").spawnSync("viv", ["shell", ...words], {encoding: "utf8"});
RECIPE

test("job", tolerating(async () => {
  if (shell("create", "/ready").status != 0) throw Object.assign(new Error(), {name: "CONNECTION_LOSS"});
  while (shell("create", "-s", "/ready/job-").status != 0);
  require("assert").ok(!shell("ls", "/ready").stdout.includes(","), "duplicated job");
}), 60000);
"""


class Recipes(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="vivarium-recipes-")))

    def with_recipe(self, test, language, word):
        [recipe] = [block for block in blocks(manual_page(SOURCE, "testing.md"), language) if word in block]
        return test.replace("RECIPE", recipe)

    def assert_only_the_bug_fails(self, *command):
        environment = {"HOME": self.folder, "TMPDIR": self.folder, "PATH": f"{BUILD / 'bin'}:{os.environ['PATH']}"}
        ran = subprocess.run(["viv", "ensemble", "run", "--faults", "lose-reply", "--json", "--", *command], cwd=self.folder,
                             env=environment, capture_output=True, text=True, timeout=TIMEOUT_SECONDS)
        report = json.loads(ran.stdout)
        self.assertEqual({each["fault"]: each["verdict"] for each in report["runs"]},
                         {"lose-reply:any:create:/ready:1": "passed", "lose-reply:any:create:/ready/job-:1": "failed"}, report)
        self.assertIn("duplicated job", report["failures"][0]["output"])

    def test_pytest(self):
        (self.folder / "test_job.py").write_text(self.with_recipe(PYTEST, "python", "xfail"))
        self.assert_only_the_bug_fails("/usr/bin/python3", "-m", "pytest")

    def test_junit(self):
        self.assert_only_the_bug_fails(*junit_command(self.folder, self.with_recipe(JUNIT, "java", "tolerating")))

    def test_jest(self):
        (self.folder / "package.json").write_text("{}")
        (self.folder / "job.test.js").write_text(self.with_recipe(JEST, "js", "tolerating"))
        self.assert_only_the_bug_fails("jest" if shutil.which("jest") else "node", "job.test.js")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
