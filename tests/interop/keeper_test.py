"""Tests the shell, viv health and the console against a stand-in for ClickHouse Keeper (see keeper.py)."""
import json
import os
import pathlib
import random
import re
import subprocess
import tempfile
import types
import unittest

import console_test
import peers
from keeper import Keeper

# The tests of the window that browse and edit without the features that Keeper lacks.
WINDOW_TESTS = ("TreeLive.ALargeBranchIsFilteredSortedAndFollowed", "TreeLive.DetailsFollowWhatIsInSight",
                "TreeLive.MarkedZnodesGoThroughThePreview", "Value.JsonIsCheckedLaidOutAndSaved",
                "Value.WhatTwoChangedIsBroughtTogether")


def viv(*arguments, lines=()):
    return subprocess.run([peers.VIV, *arguments], input="".join(line + "\n" for line in lines), stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=120)


def shell(server, *lines):
    return viv("shell", "-server", server.address, lines=lines)


class OnKeeper(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.ensemble = peers.Ensemble(["vivarium"], extra=f"DigestAuthenticationProvider.superDigest={console_test.SUPERUSER}")
        cls.addClassCleanup(cls.ensemble.__exit__, None)
        cls.backend = cls.ensemble.start()
        cls.direct = types.SimpleNamespace(address=f"127.0.0.1:{cls.backend.client_port}")

    def file(self, name):
        return pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / name

    def health(self, keepers):
        ran = viv("health", "-server", ",".join(keeper.address for keeper in keepers), "--json")
        return ran.returncode, json.loads(ran.stdout)

    def test_the_shell_edits_in_one_session(self):
        keeper = Keeper(self.backend)
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder) / "a.txt"
            printed = viv("shell", "--keep-going", "-server", keeper.address, lines=[
                "create /edit one", "whoami", "create -c /container", "addWatch /edit", "create -s /edit/b- two",
                "set /edit three", "get /edit", "getAcl /edit", "cp -r /edit /copy", f"export /copy {file}", "deleteall /edit",
                "ls -R /copy"]).stdout
            self.assertEqual(file.read_text(), "vivarium-branch 4\nchroot /\n"
                                               "# This file is complete only if it has the line \"# end of export\".\n"
                                               "# Sequence counters are included if they are needed.\n"
                                               "\n/copy\n  counter 1\n  | three\n/copy/b-0000000000\n  | two\n# end of export\n")
        self.assertEqual((keeper.unknown, keeper.sessions), ([], 1), printed)
        self.assertEqual(printed.count("Unimplemented"), 3, printed)
        for expected in ("Created /edit\n", "\nthree\n", "'world,'anyone", "/copy/b-0000000000"):
            self.assertIn(expected, printed)

    def test_an_acl_that_keeper_would_store_differently_is_refused(self):
        keeper = Keeper(self.backend)
        shell(keeper, "create /acl old", "create /acl/child")
        for acl in ("world:anyone:cdrwa,digest:jo:AAAAAAAAAAAAAAAAAAAAAAAAAAA=:r", "ip:127.0.0.1:cdrwa"):
            file = self.file("acl.json")
            file.write_text(json.dumps({"vivariumBranch": 1, "znodes": [{"path": "/acl", "data": "secret", "acl": acl.split(",")}]}))
            for command in (f"setAcl --no-check /acl {acl}", f"setAcl --no-check -R /acl {acl}", f"create /acl/new x {acl}",
                            f"import -n -f --replace-acls {file}", f"import -f --replace-acls {file}"):
                with self.subTest(command):
                    ran = shell(keeper, command)
                    self.assertEqual(ran.returncode, 1, ran.stdout)
                    self.assertIn("ClickHouse Keeper", ran.stdout)
        printed = shell(self.direct, "get /acl", "ls /acl", "stat /acl", "stat /acl/child").stdout
        self.assertTrue(printed.startswith("old\n[child]\n"), printed)
        self.assertEqual(printed.count("aclVersion = 0"), 2, printed)

    def test_status_0_means_that_no_sequence_number_repeats(self):
        keeper = Keeper(self.backend)
        statuses = set()
        for seed in range(24):
            generator = random.Random(seed)
            source, target = generator.choice([(keeper, keeper), (keeper, self.direct), (self.direct, keeper)])
            old, new, file = f"/queue{seed}", f"/copy{seed}", self.file("queue.txt")

            count = generator.randrange(1, 6)
            names = [f"{old}/n-{number:010}" for number in range(count)]
            shell(source, f"create {old}", *[f"create -s {old}/n- x"] * count,
                  *[f"set {generator.choice(names)} y" for _ in range(generator.choice([0, 0, 7]))],
                  *[f"delete {name}" for name in names if generator.random() < 0.25])
            # The destination's cversion may be much higher than its counter.
            shell(target, f"create {new}", f"create {new}/own", *[f"set {new}/own y"] * generator.choice([0, 30]))

            if source is target:
                runs = [shell(keeper, f"cp -r -f {old} {new}")]
            else:
                runs = [shell(source, f"export {old} {file}"), shell(target, f"import -f {file} {new}")]
            status, printed = max(each.returncode for each in runs), "".join(each.stdout for each in runs)
            statuses.add(status)

            with self.subTest(seed=seed, printed=printed):
                self.assertIn(status, (0, 5))
                self.assertEqual(status == 5, "Keeper does not report" in printed)
                if status == 0:
                    created = shell(target, f"create -s {new}/next-").stdout
                    self.assertGreaterEqual(int(re.search(r"next-(\d+)", created)[1]), count)
        self.assertEqual(statuses, {0, 5})

    def test_null_and_empty_values_differ_only_on_zookeeper(self):
        keeper, file = Keeper(self.backend), self.file("null.txt")
        shell(self.direct, "create /null", f"export /null {file}")
        self.assertEqual(shell(keeper, f"import {file} /empty").returncode, 0)
        for command in (f"diff /empty file:{file}", f"import {file} /empty"):
            ran = shell(keeper, command)
            self.assertEqual(ran.returncode, 0, ran.stdout)
        self.assertNotEqual(shell(self.direct, "diff /null /empty").returncode, 0)

    def test_a_lost_connection_is_reported_as_an_expired_session(self):
        keeper = Keeper(self.backend)
        with tempfile.TemporaryFile("w+") as output, subprocess.Popen(
                [peers.VIV, "shell", "-server", keeper.address], stdin=subprocess.PIPE, stdout=output, stderr=output, text=True) as process:
            print("create -e /mine", "get -w /mine", sep="\n", file=process.stdin, flush=True)
            peers.wait_for("the watch", lambda: peers.mntr(self.backend.client_port)["zk_watch_count"] == "1", 30)
            keeper.cut()
            peers.wait_for("the reconnection", lambda: keeper.sessions > 1 and not keeper.clients, 30)
            process.communicate("get /mine\n", timeout=60)
            output.seek(0)
            self.assertIn("expired", output.read())
        self.assertEqual(keeper.unknown, [])

    def test_health_reports_the_members_and_a_lost_quorum(self):
        keepers = [Keeper(self.backend, "leader"), Keeper(self.backend, "follower"), Keeper(self.backend, "follower", True)]
        status, report = self.health(keepers)
        self.assertEqual(status, 0, report)
        members = {member["address"]: member for member in report["members"]}
        self.assertEqual([members[keeper.address]["state"] for keeper in keepers], ["LEADING", "FOLLOWING", "FOLLOWING"])
        self.assertEqual(len({member["zxid"] for member in members.values()}), 1, report)
        self.assertEqual([keeper.unknown for keeper in keepers], [[], [], []])
        for keeper in keepers:
            keeper.role = None
        status, report = self.health(keepers)
        self.assertEqual((status, {member["state"] for member in report["members"]}), (4, {"NOT_SERVING"}))
        self.assertIn("no-quorum", [finding["id"] for finding in report["findings"]])

    @unittest.skipUnless(console_test.PROGRAMS, "this build has no console")
    def test_the_console_browses_and_edits(self):
        keeper = Keeper(self.backend)
        passed = []
        for program in console_test.PROGRAMS:
            ran = subprocess.run([program, "--gtest_filter=" + ":".join(WINDOW_TESTS)], capture_output=True, text=True,
                                 timeout=300, env={**os.environ, "VIV_SERVER": keeper.address})
            self.assertEqual(ran.returncode, 0, ran.stdout[-8000:])
            passed += console_test.passed_tests(ran.stdout)
        self.assertCountEqual(passed, WINDOW_TESTS)
        self.assertEqual(keeper.unknown, [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
