"""Installs the JUnit extension from a clone, as its users do, and runs the manual's example and ExtensionTest.java with it."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import time
import unittest

import maven

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
VIV = pathlib.Path(os.environ.get("VIV", ROOT / "build/release/bin/viv")).resolve()
JAVA = shutil.which("java"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m"


class Extension(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.home = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "app/junit", cls.home / "source", ignore=shutil.ignore_patterns("target"))
        maven.run("mvn", "--batch-mode", "--quiet", f"-Dmaven.repo.local={maven.CACHE}/repository", "install", cwd=cls.home / "source")

        manual = (ROOT / "resources/help/testing.md").read_text()
        cls.jars = maven.artifacts(re.search(r"io\.vivarium:vivarium-junit:[\d.]+", manual)[0], "org.apache.zookeeper:zookeeper:3.9.6",
                                   "org.junit.jupiter:junit-jupiter:5.14.2", "org.junit.platform:junit-platform-console:1.14.2")
        [example] = [block for block in re.findall(r"```java\n(.*?)```", manual, re.S) if "class FaultsTest" in block]
        (cls.home / "FaultsTest.java").write_text(example)
        maven.run("javac", "--release", "11", "-cp", cls.jars, "-d", cls.home, cls.home / "FaultsTest.java", HERE / "ExtensionTest.java")

    def setUp(self):
        self.project = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.project / "seed").mkdir()
        (self.project / "vivarium.yaml").write_text("import: seed=/app")
        self.environment = {"HOME": str(self.project), "TMPDIR": str(self.project), "PATH": str(VIV.parent)}

    def start(self, *selection, prefix=()):
        command = *prefix, *JAVA, "-cp", f"{self.jars}:{self.home}", "org.junit.platform.console.ConsoleLauncher", "execute", *selection
        process = self.enterContext(subprocess.Popen(command, cwd=self.project, env=self.environment, text=True, stdin=subprocess.PIPE,
                                                     stdout=subprocess.PIPE, stderr=subprocess.STDOUT))
        self.addCleanup(process.kill)
        return process

    def output(self, *selection, **options):
        return self.start(*selection, **options).communicate(timeout=300)[0]

    def labs(self):
        return list(self.project.glob("vivarium-lab-*"))

    def test_the_example_of_the_manual(self):
        (self.project / "vivarium.yaml").unlink()
        self.assertIn(" 3 tests successful", self.output("-c", "FaultsTest"))
        self.assertEqual(self.labs(), [])

    def test_each_fault(self):
        self.assertIn(" 1 tests successful", self.output("-m", "ExtensionTest#injectsFaults"))

    def test_a_failure_shows_the_last_requests(self):
        output = self.output("-m", "ExtensionTest#fails")
        self.assertIn(" 1 tests failed", output)
        self.assertRegex(output, r"(?s)expected: not <null>.*Last ZooKeeper requests:.*exists /missing, with a watch +NoNode")

    def test_parallel_tests_get_clean_labs_with_the_seed(self):
        options = "enabled=true", "mode.default=concurrent", "config.strategy=fixed", "config.fixed.parallelism=2"
        parallel = [f"--config=junit.jupiter.execution.parallel.{option}" for option in options]
        self.assertIn(" 4 tests successful", self.output("-m", "ExtensionTest#isClean", *parallel))

    def test_the_lab_of_run_is_neither_shared_nor_replaced(self):
        in_a_lab = VIV, "ensemble", "run", "--servers", "1", "--"
        output = self.output("-m", "ExtensionTest#usesTheOuterLab", "-m", "ExtensionTest#isClean", prefix=in_a_lab)
        self.assertIn("Select one test", output)
        self.assertIn(" 1 tests successful", output)
        self.assertIn(" 1 tests successful", self.output("-m", "ExtensionTest#usesTheOuterLab", prefix=in_a_lab))
        self.assertIn("Add --servers 3", self.output("-c", "FaultsTest", prefix=in_a_lab))

    def test_the_lab_ends_after_kill_9(self):
        process = self.start("-m", "ExtensionTest#waits")
        self.assertTrue(any(line.startswith("LAB") for line in process.stdout))
        self.assertEqual(len(self.labs()), 1)
        process.kill()

        deadline = time.monotonic() + 60
        while self.labs():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)

    def test_errors_name_their_cause(self):
        (self.project / "vivarium.yaml").write_text("server: 1")
        self.assertIn("vivarium.yaml:1: Unknown key", self.output("-c", "FaultsTest"))

        self.environment["PATH"] = str(self.project)
        self.assertIn("Cannot run viv. Install Vivarium", self.output("-c", "FaultsTest"))
        (self.project / "viv").write_text("#!/bin/sh\necho viv 0.0.1\n")
        (self.project / "viv").chmod(0o755)
        self.assertIn('printed "viv 0.0.1". Install Vivarium', self.output("-c", "FaultsTest"))


if __name__ == "__main__":
    unittest.main()
