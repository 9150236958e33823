"""Repeats the window's tests against Apache ZooKeeper.

If VIV_SERVER is set, a test program runs the tests whose fixture is LabWindow (tests/ui/support/lab_window.h) on that server,
and skips all others.
"""
import base64
import hashlib
import os
import pathlib
import re
import subprocess
import unittest

import peers

BIN = pathlib.Path(peers.VIV).parent
PROGRAMS = sorted(BIN.glob("window_*_test"))

# The fixture empties the server before each test, whatever the one before has forbidden; the disk is no matter here.
SUPERUSER = "super:" + base64.b64encode(hashlib.sha1(b"super:secret").digest()).decode()
JAVA = [f"-Dzookeeper.DigestAuthenticationProvider.superDigest={SUPERUSER}", "-Dzookeeper.forceSync=no"]
# The command with which ShownIsWritten runs a copied script in Apache's shell.
ZKCLI = [*peers.JAVA, "-Xmx128m", "-cp", peers.JAVA_CLASSPATH, "-Djline.terminal=jline.UnsupportedTerminal",
         "org.apache.zookeeper.ZooKeeperMain", "-waitforconnection"]
# The subset that tests/applications/apache runs on each release.
EVERYDAY = {"tree": "NewZnode.*:Finding.*", "znode": "ZnodePages.*:Access.*", "value": "Writes.*", "changes": "Changes.*",
            "operate": "SessionsLive.*:SpaceOnAServer.*", "tracking": "TrackingWindow.TheUsersOwnSave*"}
if peers.APACHE < (3, 7):  # Without whoAmI, the console cannot recognise its own address in an ACL, and asks for confirmation.
    EVERYDAY["znode"] += "-Access.OneAclForAllBelowAfterAPreview:Access.WhatCouldNotBeChangedIsReported"
if peers.APACHE < (3, 5):  # There are no containers.
    EVERYDAY["znode"] += ":Access.ZnodesOfEveryModeAreCreatedWithTheirParents"


def passed_tests(output):
    return re.findall(r"^\[       OK \] (\S+)", output, re.M)


def last_zxid(server):
    lines = peers.word(server.client_port, "srvr").splitlines()
    return next(int(line[6:], 16) for line in lines if line.startswith("Zxid: "))


class Console(unittest.TestCase):
    def test_what_the_window_does_on_apache(self):
        passed = []
        with peers.Ensemble(["apache"], java=JAVA) as ensemble:
            server = ensemble.start()
            for program in PROGRAMS:
                with self.subTest(program.name):
                    passed += self.run_on(server, program)

            self.assertGreater(len(passed), 300, "Most tests of LabWindow were skipped.")
            # Each test has opened a session to clear up and one for the window, and closed at least the first.
            self.assertGreaterEqual(last_zxid(server), 3 * len(passed), "The tests used another server.")

    def test_everyday_work(self):
        with peers.Ensemble(["apache"], java=JAVA) as ensemble:
            server = ensemble.start()
            for area, tests in EVERYDAY.items():
                with self.subTest(area):
                    self.assertTrue(self.run_on(server, BIN / f"window_{area}_test", f"--gtest_filter={tests}"))

    def test_a_frozen_follower_and_a_flooding_client_are_found(self):
        with peers.Ensemble(["apache"] * 3, java=JAVA) as ensemble:
            ensemble.start()
            servers = {server.address: server for server in ensemble.servers}
            output = []
            with subprocess.Popen([BIN / "window_operate_test", "--gtest_filter=NightCall.*"], stdout=subprocess.PIPE, text=True,
                                  env={**os.environ, "VIV_ENSEMBLE": ensemble.connect_string()}) as test:
                for line in test.stdout:
                    output.append(line)
                    if line.startswith("FREEZE "):
                        servers[line.split()[1]].freeze()
            self.assertEqual(test.returncode, 0, "".join(output))
            self.assertIn("[       OK ] NightCall.", "".join(output))
            print(*(line for line in output if "FACT" in line), end="")

    def run_on(self, server, program, *options):
        ran = subprocess.run([program, *options], capture_output=True, text=True, timeout=900,
                             env={**os.environ, "VIV_SERVER": server.address, "VIV_ZKCLI": "\n".join(ZKCLI)})
        # Only the output of a test that has failed or crashed is of interest.
        tests = re.split(r"^(?=\[ RUN      \])", ran.stdout, flags=re.M)[1:]
        failed = [test for test in tests if not re.search(r"^\[ +(OK|SKIPPED) \] .* ms\)$", test, re.M)]
        self.assertEqual(ran.returncode, 0, "".join(failed)[:8000] + ran.stderr[-2000:] +
                         "\nIf a test needs the console's own lab, start it with ZK_REQUIRE_OWN_LAB().")

        passed = passed_tests(ran.stdout)
        print(f"{program.name}: {len(passed)} tests passed", flush=True)
        return passed


if __name__ == "__main__":
    unittest.main()
