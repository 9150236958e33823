"""The fault search with kazoo: it injects what it reports, finds known bugs, and passes their corrections."""
import json
import pathlib
import random
import sys
import unittest

from lab_setup_test import LabCase
from seeds import seed_range

APPS = sys.executable, pathlib.Path(__file__).resolve().with_name("fault_search_apps.py")


class Search(LabCase):
    def test_it_finds_each_bug_and_passes_its_correction(self):
        for name, fault in (("lock", "lose-reply:any:create:/lock/*:1"), ("leader", "expire:1:create:/leader:1"),
                            ("cache", "expire:any:getData:/setting:1")):
            with self.subTest(name):
                search = "run", "--faults", "each", "--jobs", "2", "--json", *APPS, name
                [failure] = json.loads(self.ensemble(*search, "faulty", status=1).stdout)["failures"]
                self.assertEqual((failure["faults"], failure["recurrences"] > 0), ([fault], True))
                corrected = json.loads(self.ensemble(*search, "correct").stdout)
                self.assertEqual(corrected["passed"], len(corrected["runs"]))

    def test_a_multi_is_selected_by_its_first_write(self):
        program = ("import os, kazoo.client; zk = kazoo.client.KazooClient(os.environ['ZOOKEEPER_CONNECT']); zk.start();"
                   "multi = zk.transaction(); multi.check('/', -1); multi.create('/job'); multi.commit()")
        done = self.ensemble("run", "--faults", "lose-reply", "--path", "/job", sys.executable, "-c", program, status=1)
        self.assertIn('"multi /job" was lost', done.stdout)

    def test_each_fault_has_its_effect_on_pipelined_writes(self):
        # The values are: the write is acknowledged, its znode exists, and the session has expired.
        effects = {"lose-request": (False, False, False), "lose-reply": (False, True, False), "expire": (True, True, True)}
        for seed in seed_range(18):
            choose, kind = random.Random(seed), sorted(effects)[seed % 3]
            target = choose.randrange(6)
            with self.subTest(seed=seed, kind=kind, target=target):
                printed = self.ensemble("run", "--servers", choose.choice((1, 3)), "--inject", f"{kind}:1:create:/n#:{target + 1}",
                                        *APPS, "pipeline", seed).stderr
                seen = json.loads(printed.splitlines()[-1])
                self.assertEqual((seen["acknowledged"][target], seen["exists"][target], seen["expired"]), effects[kind])
                # Unacknowledged writes before a lost request may be lost with its connection, but only the last ones.
                applied = seen["exists"][:target + 1]
                self.assertEqual(applied, sorted(applied, reverse=True), "a session's writes are applied in order")
                self.assertNotIn((True, False), zip(seen["acknowledged"], seen["exists"]))


if __name__ == "__main__":
    unittest.main()
