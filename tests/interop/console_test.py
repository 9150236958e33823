"""The console against a server of Apache's: the tests of the window on a real server (tests/ui/support/lab_window.h) run
once more, connected to that one, a process for each suite.

Every test of the program runs here, new ones too, except those that are listed with the reason why they cannot.
"""
import base64
import fnmatch
import hashlib
import os
import subprocess
import unittest

import peers

PROGRAM = os.environ.get("WINDOW_TEST", "build/release/bin/window_test")

NO_SERVER = "takes no server"
LEFT_OUT = {
    "Window.*": NO_SERVER,
    "AtHand.*": NO_SERVER,
    "ContainersWindow.*": "runs on Apache's servers in tests/container",
    "Language*.*": NO_SERVER,
    "Notices.*": NO_SERVER,
    "Texts.*": NO_SERVER,
    "DockTest.*": NO_SERVER,
    "HistoryPageTest.*": NO_SERVER,
    "HistoryClients.*": NO_SERVER,
    "ValuesEverywhere.InChildrenVersionsAndCompare": "reads the files of a lab",
    "CompareWindow.NamesTheConnectionThatItWaitsFor": "stops the server of a lab",
    "Znodes.*": NO_SERVER,
    "Conflict.*": NO_SERVER,
    "CheckPageTest.*": NO_SERVER,
    "Connecting.*": NO_SERVER,
    "FakeLink.*": NO_SERVER,
    "Help.*": NO_SERVER,
    "Portable.*": NO_SERVER,
    "PasswordPrompt.*": NO_SERVER,
    "Production.*": NO_SERVER,
    "Importing.*": NO_SERVER,
    "Plans.*": NO_SERVER,
    "ReviewedLines.*": NO_SERVER,
    "StoredHistory.*": NO_SERVER,
    "WindowDetails.*": NO_SERVER,
    "OperateWindow.*": NO_SERVER,
    "SessionsPageTest.*": NO_SERVER,
    "CommandsPageTest.*": NO_SERVER,
    "CompareRecovery.*": NO_SERVER,
    "HealthArchiveTest.*": NO_SERVER,
    "HistoryChartsTest.*": NO_SERVER,
    "SpacePages.*": NO_SERVER,
    "EditedShortcuts.*": NO_SERVER,
    "ReopenedTabs.*": NO_SERVER,
    "PreviewResults.*": NO_SERVER,
    "ProductionRoutes.*": NO_SERVER,
    "ValuePresentation.*": NO_SERVER,
    "ChildrenList.AVeryLongList*": "creates more znodes than the fixture can delete for the next test",
    "NightCall.*": "needs three servers, and has its own test below",
    "MemberWindow.*": "starts three servers of ours, and changes their members",
    "RealConnection.*": "starts servers of ours, with TLS and behind an sshd",
    "SaslWindow.*": "starts servers of ours that require SASL",
    "RecreatedServer.*": "starts a server of ours, and deletes its data",
    "LiveLink.OneThatFailsIsDiagnosedFromItsStripAndSaysWhatToDo": NO_SERVER,
    "LiveLink.TheConnectDialogDiagnosesWhatIsTypedBeforeAnythingIsSaved": NO_SERVER,
    "LiveLink.OneThatFailsIsChangedWhereItSaysSo": NO_SERVER,
    "LabPanel.*": NO_SERVER,
    "LabQuestions.*": NO_SERVER,
    "InventedChart.*": NO_SERVER,
    "ImportMemory.*": NO_SERVER,
    "LabOperations.*": "starts, copies and changes labs",
    "RandomFaults.*": "injects faults into labs and simulations",
    "LabHealth.*": "crashes a server of a lab",
    "LabChart.*": "generates load in a lab, and crashes its leader",
    "Registry.*": "includes the commands of a lab",
    "ManyServers.*": NO_SERVER,
    "LabServers.*": "starts servers of ours, and looks at their pages and ports",
    "Classroom.*": "starts servers of ours, and shows how they elect",
    "DirectoryWindow.*": "reads the files of labs, and starts labs and servers of ours",
    "Faults*.*": "injects faults, which only labs support",
    "Labs.*": "makes, opens and deletes servers of ours",
    "Live.*": "starts three servers of ours and crashes one",
    "SettingsWindow.APortableLabStandsBesideTheSettings": "starts a server of ours, and looks where its data is",
    "LiveLink.AServerThatStopsAndComesBackIsSeen": "stops the server",
    "LiveLink.WhatWasLostOnTheWayIsReadAgain": "stops the server",
    "ShellWindow.WhatIsLeftWhileThereIsNoServerIsNotDoneLater": "stops the server",
    "Access.ContainersAndLifetimesStandInTheServersLog": "restarts the server on another zoo.cfg, and reads its log",
}

# The fixture empties the server before each test, whatever the one before has forbidden; the disk is no matter here.
SUPERUSER = "super:" + base64.b64encode(hashlib.sha1(b"super:secret").digest()).decode()
JAVA = [f"-Dzookeeper.DigestAuthenticationProvider.superDigest={SUPERUSER}", "-Dzookeeper.forceSync=no"]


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
        for pattern, reason in LEFT_OUT.items():
            left_out = fnmatch.filter(names, pattern)
            self.assertTrue(left_out, f"{pattern} is left out, and is no test any more")
            print(f"left out: {pattern} ({len(left_out)}): {reason}")
        with peers.Ensemble(["apache"], java=JAVA) as ensemble:
            server = ensemble.start()
            for suite, tests in suites.items():
                wanted = [name for name in tests if not any(fnmatch.fnmatch(name, each) for each in LEFT_OUT)]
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
                             env={**os.environ, "VIV_SERVER": server.address})
        told = [line for line in ran.stdout.splitlines() if not line.startswith(("[ RUN", "[       OK"))]
        self.assertEqual(ran.returncode, 0, "\n".join(told)[-8000:] + ran.stderr[-2000:])
        for name in tests:
            self.assertIn(f"[       OK ] {name} ", ran.stdout, "it was skipped")
        print(*(line for line in told if line.endswith(" ms total)") or "FACT" in line), sep="\n", flush=True)
        # Each test has opened a session to clear up and one for the window, and closed at least the first.
        self.assertGreaterEqual(last_zxid(server) - before, 3 * len(tests),
                                f"{tests[0]}… took another server: use LabWindow's, or say in LEFT_OUT why not")


if __name__ == "__main__":
    unittest.main()
