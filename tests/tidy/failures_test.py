#!/usr/bin/env python3
"""The summary at the end of a run names each failed test with its reason, and nothing else."""
import pathlib
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as xml

NOISE = "a line of a server's log\n" * 100


def summary(*tests):
    suite = xml.Element("testsuite")
    for name, status, output in tests:
        xml.SubElement(xml.SubElement(suite, "testcase", name=name, status=status, time="2.1"), "system-out").text = output
    with tempfile.TemporaryDirectory() as folder:
        results = pathlib.Path(folder) / "results.xml"
        xml.ElementTree(suite).write(results)
        printed = subprocess.check_output([sys.executable, pathlib.Path(__file__).parents[1] / "failures.py", results], text=True)
    return [line.strip() for line in printed.splitlines()]


class Failures(unittest.TestCase):
    def test_googletest(self):
        output = f"{NOISE}a_test.cpp:7: Failure\nExpected: 1\n[  FAILED  ] A.B\n{NOISE}"
        self.assertEqual(summary(("passed", "run", output), ("A.B", "fail", output)),
                         ["== A.B failed after 2 s", "a_test.cpp:7: Failure", "Expected: 1"])

    def test_unittest(self):
        self.assertEqual(summary(("suite", "fail", f"{NOISE}FAIL: test_a\n{NOISE}AssertionError: 1 != 2\n{NOISE}"))[1:],
                         ["FAIL: test_a", "AssertionError: 1 != 2"])

    def test_a_timeout_shows_the_last_lines(self):
        lines = summary(("suite", "fail", f"{NOISE}waiting"))
        self.assertEqual((len(lines), lines[-1]), (9, "waiting"))


if __name__ == "__main__":
    unittest.main()
