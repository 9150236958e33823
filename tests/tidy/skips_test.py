#!/usr/bin/env python3
"""tests/skips.py reports every kind of skip in the results of a real CTest, except the expected one."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

EXPECTED = "lesson.All/LiveLessons.AreTrueOfRealServers/expired_lock"
SUITE = """import unittest
class Suite(unittest.TestCase):
    def test_a(self):
        print("a line of a log\\n" * 1000, flush=True)
    def test_b(self):
        self.skipTest("missing")
unittest.main()
"""


def skips(tests):
    """Runs the commands with CTest. Returns the exit status of skips.py, and the names that it prints."""
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        (folder / "suite.py").write_text(SUITE)
        (folder / "CTestTestfile.cmake").write_text("".join(
            f'add_test({test} sh -c "{command}")\n'
            f"set_tests_properties({test} PROPERTIES SKIP_RETURN_CODE 77 SKIP_REGULAR_EXPRESSION SKIPPED)\n"
            for test, command in tests.items()))
        subprocess.run(["ctest", "--output-junit", "results.xml", "--test-output-truncation", "head"], cwd=folder,
                       capture_output=True, check=True)
        ran = subprocess.run([sys.executable, pathlib.Path(__file__).parents[1] / "skips.py", folder / "results.xml"],
                             capture_output=True, text=True)
    return ran.returncode, [line.split()[1] for line in ran.stdout.splitlines()]


class Skips(unittest.TestCase):
    def test_the_expected_skip_passes(self):
        self.assertEqual(skips({"passes": "true", EXPECTED: "echo SKIPPED"}), (0, []))

    def test_any_other_skip_fails(self):
        tests = {"status": "exit 77", "googletest": "echo SKIPPED", "unittest": f"{sys.executable} suite.py"}
        self.assertEqual(skips(tests), (1, list(tests)))


if __name__ == "__main__":
    unittest.main()
