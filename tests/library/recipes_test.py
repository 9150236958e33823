#!/usr/bin/env python3
"""Runs a fault search on the test that resources/help/testing.md recommends for acceptable errors.

    recipes_test.py SOURCE BUILD

The search must find a transfer that is not atomic, and must pass one that is.
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

from library_test import blocks, manual_page
from testing_test import TIMEOUT_SECONDS

SOURCE, BUILD = (pathlib.Path(argument).resolve() for argument in sys.argv[1:3])

PROGRAM = """
import os
import sys
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, SessionExpiredError

def transfer(zk, source, target, amount):
    writer = zk.transaction()
    writer.set_data(source, b"%d" % (100 - amount))
    if sys.argv[1] == "faulty":
        writer.commit()
        writer = zk.transaction()
    writer.set_data(target, b"%d" % amount)
    writer.commit()

RECIPE

client = KazooClient(os.environ["ZOOKEEPER_CONNECT"], command_retry={"max_tries": -1})
client.start()
test_a_transfer_keeps_the_total(client)
"""


class Recipes(unittest.TestCase):
    def search(self, variant):
        """Returns the exit status and the report."""
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="vivarium-recipes-")))
        [recipe] = [block for block in blocks(manual_page(SOURCE, "testing.md"), "python") if "transfer(" in block]
        (folder / "bank.py").write_text(PROGRAM.replace("RECIPE", recipe))
        (folder / "accounts").mkdir()
        (folder / "accounts/a").write_text("100")
        (folder / "accounts/b").write_text("0")

        ran = subprocess.run([BUILD / "bin/viv", "ensemble", "run", "--faults", "each", "--json", "--import", "accounts/.=/",
                              "--", "/usr/bin/python3", "bank.py", variant], cwd=folder, capture_output=True, text=True,
                             env={"HOME": folder, "TMPDIR": folder, "PATH": os.environ["PATH"]}, timeout=TIMEOUT_SECONDS)
        return ran.returncode, json.loads(ran.stdout)

    def test_separate_writes_lose_money(self):
        status, report = self.search("faulty")
        self.assertEqual((status, report["unchecked"]), (1, 0), report)
        self.assertEqual({failure["outcome"] for failure in report["failures"]}, {"AssertionError"})

    def test_an_atomic_transfer_passes_every_fault(self):
        status, report = self.search("atomic")
        self.assertEqual((status, report["passed"]), (0, len(report["runs"])), report)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
