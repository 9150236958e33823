"""Runs the window's tests whose result can depend on the server once more, against Apache ZooKeeper.

The tests use the fixture in tests/ui/support/lab_window.h, and each suite gets a process of its own.
"""
import base64
import fnmatch
import hashlib
import os
import subprocess
import unittest

import peers

PROGRAM = os.environ.get("WINDOW_TEST", "build/release/bin/window_test")

# These tests depend on how the server responds. The others test widgets, or read and write plain values as these do too.
SELECTED = {
    "versions, conflicts and recreated znodes": [
        "Writes.*", "MergeAndSave.SavesShortJsonThatKeepsChanging", "Editing.Overwrit*", "Changes.*",
        "Unsaved.TextStaysWhereItsZnodeCannotBeReadAnyMore", "ChildrenTab.AnEditObeysTheLockProductionAndTheVersion",
        "CompareWindow.WritesOnlyWhatWasReviewed", "ReviewJobs.ABusyZnodeIsDeletedOnRequest",
        "FoundZnodes.AreNotDeletedIfTheyHaveBeenWrittenSinceTheSearch", "Care.TheUndoOfACreation*",
    ],
    "ACLs, identities, quotas and kinds of znodes": [
        "Access.*", "NewZnode.Inherits*", "NewZnode.NeedsAChoice*", "ZnodePages.ARefusedSave*", "ZnodePages.QuotaUsage*",
        "TreePaths.AProtectedZnode*", "TreePaths.APadlock*", "SearchTabs.OffersToAuthenticate*", "ReviewJobs.*Acl*",
        "ReviewJobs.*Protected", "ReviewJobs.*Lockout", "ReviewJobs.*Quotas*", "CompareWindow.*Acl*",
        "CompareWindow.StatesWhatItDidNotExamine", "ShellWindow.AnAcl*", "ShellWindow.AQuota*",
    ],
    "subtrees, sequence counters and undo": [
        "JournalWindow.*", "ShellAndWindow.*", "Moves.*Undo*", "Moves.ACutSubtree*", "Moves.ASubtreeIsExported*",
        "CompareWindow.AppliesTheSelection*", "CompareWindow.*Counters", "ReviewJobs.*Counter*", "ShellWindow.WhatACommandChanged*",
    ],
    "watches, sessions and stats": [
        "TreeLive.*", "ActivityLive.*", "SessionsLive.*", "SpaceOnAServer.*", "ShellWindow.WatchEvents*",
        "ShellWatches.*",
        "SearchTabs.AReplacedSession*", "ChildrenTab.ShowsDecodedValues*", "TreeSelection.SortsByStatFields",
        "Summaries.KeepTheSelection*", "LiveLink.AGoodConnection*", "ProductionFingerprints.*",
    ],
    "names, chroots and large values": [
        "TreePaths.OddNamesSurvive", "TreePaths.SearchFinds*", "TreeSelection.AChroot*", "Browsing.ThePageNamesAMissingChroot",
        "ReviewJobs.*Chroot*", "Value.ALargeValue*",
    ],
    "scripts in zkCli": ["ShownIsWritten.AScript*"],
}
LEFT_OUT = {"Access.ContainersAndLifetimesStandInTheServersLog"}  # It restarts the server on another zoo.cfg, and reads its log.

# The fixture empties the server before each test, whatever the one before has forbidden; the disk is no matter here.
SUPERUSER = "super:" + base64.b64encode(hashlib.sha1(b"super:secret").digest()).decode()
JAVA = [f"-Dzookeeper.DigestAuthenticationProvider.superDigest={SUPERUSER}", "-Dzookeeper.forceSync=no"]
# The command with which ShownIsWritten runs a copied script in Apache's shell.
ZKCLI = [*peers.JAVA, "-Xmx128m", "-cp", peers.JAVA_CLASSPATH, "-Djline.terminal=jline.UnsupportedTerminal",
         "org.apache.zookeeper.ZooKeeperMain", "-waitforconnection"]


def every_test():
    """The names by suite."""
    command = [PROGRAM, "--gtest_list_tests"]
    listed = subprocess.run(command, capture_output=True, text=True, timeout=60, check=True).stdout
    suites, suite = {}, None
    for line in listed.splitlines():
        if line.startswith("  "):
            suites[suite].append(suite + line.split("#")[0].strip())
        elif line.rstrip().endswith("."):
            suite = line.rstrip()
            suites[suite] = []
    return suites


def last_zxid(server):
    lines = peers.word(server.client_port, "srvr").splitlines()
    return next(int(line[6:], 16) for line in lines if line.startswith("Zxid: "))


class Console(unittest.TestCase):
    def test_what_the_window_does_on_apache(self):
        suites = every_test()
        names = [name for tests in suites.values() for name in tests]
        selected = set()
        for pattern in (pattern for patterns in SELECTED.values() for pattern in patterns):
            matches = fnmatch.filter(names, pattern)
            self.assertTrue(matches, f"{pattern} matches no test. Update SELECTED.")
            selected.update(matches)

        with peers.Ensemble(["apache"], java=JAVA) as ensemble:
            server = ensemble.start()
            for suite, tests in suites.items():
                wanted = [name for name in tests if name in selected - LEFT_OUT]
                if wanted:
                    with self.subTest(suite):
                        self.run_on(server, wanted)

    def test_a_frozen_follower_and_a_flooding_client_are_found(self):
        with peers.Ensemble(["apache"] * 3, java=JAVA) as ensemble:
            ensemble.start()
            servers = {server.address: server for server in ensemble.servers}
            output = []
            with subprocess.Popen([PROGRAM, "--gtest_filter=NightCall.*"], stdout=subprocess.PIPE, text=True,
                                  env={**os.environ, "VIV_ENSEMBLE": ensemble.connect_string()}) as test:
                for line in test.stdout:
                    output.append(line)
                    if line.startswith("FREEZE "):
                        servers[line.split()[1]].freeze()
            self.assertEqual(test.returncode, 0, "".join(output))
            self.assertIn("[       OK ] NightCall.", "".join(output))
            print(*(line for line in output if "FACT" in line), end="")

    def run_on(self, server, tests):
        before = last_zxid(server)
        command = [PROGRAM, "--gtest_filter=" + ":".join(tests)]
        ran = subprocess.run(command, capture_output=True, text=True, timeout=300,
                             env={**os.environ, "VIV_SERVER": server.address, "VIV_ZKCLI": "\n".join(ZKCLI)})
        told = [line for line in ran.stdout.splitlines() if not line.startswith(("[ RUN", "[       OK"))]
        self.assertEqual(ran.returncode, 0, "\n".join(told)[-8000:] + ran.stderr[-2000:])
        for name in tests:
            self.assertIn(f"[       OK ] {name} ", ran.stdout, "it was skipped")
        print(*(line for line in told if line.endswith(" ms total)") or "FACT" in line), sep="\n", flush=True)
        # Each test has opened a session to clear up and one for the window, and closed at least the first.
        self.assertGreaterEqual(last_zxid(server) - before, 3 * len(tests),
                                f"{tests[0]} used another server. Use that of LabWindow, or remove the test from SELECTED.")


if __name__ == "__main__":
    unittest.main()
