"""Reaching a lab from another program: viv ensemble with an in-memory lab, and vivarium --dir."""
import json
import os
import pathlib
import subprocess
import tempfile
import time
import unittest

VIV = os.environ["VIV"]
ANY_PORTS = ("--client-port", "0", "--quorum-port", "0", "--election-port", "0")
CONSOLE = pathlib.Path(VIV).with_name("vivarium")


class Labs(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen",
                            **dict.fromkeys(("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME", "TMPDIR"), str(self.home))}

    def start(self, *command):
        process = self.enterContext(subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                                                     env=self.environment))
        self.addCleanup(process.kill)
        return process

    def run_ensemble(self, *words):
        return subprocess.run([VIV, "ensemble", *words], capture_output=True, text=True, timeout=90, env=self.environment)

    def ensemble(self, *words):
        done = self.run_ensemble(*words)
        self.assertEqual(done.returncode, 0, done)
        return done.stdout

    def test_an_in_memory_lab_can_be_controlled(self):
        for options in ((), ("--sasl",)):
            with self.subTest(options=options):
                lab = self.start(VIV, "ensemble", "up", "--memory", "--json", *ANY_PORTS, *options)
                started = json.loads(lab.stdout.readline())
                directory = started["controlDirectory"]
                self.assertEqual(started["directory"], "")
                refused = self.run_ensemble("down")
                self.assertEqual(refused.returncode, 1)
                self.assertIn(f"--lab {directory}", refused.stderr)
                self.assertEqual(self.run_ensemble("up", "--memory", "--dir", directory).returncode, 1)

                self.assertEqual(json.loads(self.ensemble("client-settings", "--json", "--dir", directory)), started["client"])
                self.ensemble("kill", "1", "--dir", directory)
                self.ensemble("start", "1", "--dir", directory)
                status = json.loads(self.ensemble("status", "--json", "--dir", directory))
                self.assertEqual(status["connectString"], started["connectString"])
                self.assertEqual(list(pathlib.Path(directory).glob("server?")), [])
                self.ensemble("down", "--dir", directory)
                self.assertEqual(lab.wait(60), 0)
                self.assertFalse(os.path.exists(directory))

    def test_an_in_memory_lab_needs_no_temporary_directory(self):
        self.environment["TMPDIR"] = "/dev/null/none"
        lab = self.start(VIV, "ensemble", "up", "--memory", "--json", "--servers", "1", *ANY_PORTS)
        self.assertEqual(json.loads(lab.stdout.readline())["controlDirectory"], "")
        self.assertIn("cannot control this lab", lab.stderr.readline())

    @unittest.skipUnless(CONSOLE.exists(), "this build has no console")
    def test_the_console_opens_the_lab_in_a_directory(self):
        directory = self.home / "demo"
        self.ensemble("up", "--detach", "--servers", "1", "--dir", directory, *ANY_PORTS)
        self.ensemble("down", "--dir", directory)
        self.start(CONSOLE, "--dir", directory)
        deadline = time.monotonic() + 60
        while "STANDALONE" not in self.run_ensemble("status", "--json", "--dir", directory).stdout:
            self.assertLess(time.monotonic(), deadline, "the console did not start the lab")

        data = directory / "server1/data"
        refused = self.start(CONSOLE, "--dir", data)
        self.assertIn("contains no lab", refused.communicate(timeout=60)[1])
        self.assertEqual(refused.returncode, 2)


if __name__ == "__main__":
    unittest.main()
