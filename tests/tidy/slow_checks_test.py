#!/usr/bin/env python3
"""A slow check is skipped only if it has passed with the files as they are now."""
import pathlib
import runpy
import shutil
import subprocess
import sys
import tempfile
import unittest


class SlowChecks(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name)
        for patterns in runpy.run_path(str(pathlib.Path(__file__).parents[1] / "slow_checks.py"))["CHECKS"].values():
            for pattern in patterns:
                self.write(pattern.replace("**", "folder").replace("*", "file"))
        shutil.copy(pathlib.Path(__file__).parents[1] / "slow_checks.py", self.root / "tests")

    def write(self, name, text=""):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def script(self, *arguments):
        return subprocess.run([sys.executable, "tests/slow_checks.py", *arguments], cwd=self.root, check=True,
                              capture_output=True, text=True).stdout.strip()

    def record(self, results):
        cases = "".join(f'<testcase name="{name}" status="{status}"/>' for name, status in results.items())
        self.write("results.xml", f"<testsuite>{cases}</testsuite>")
        self.script("record", "results.xml")

    def test_a_check_runs_again_after_a_change_to_its_files(self):
        self.assertEqual(self.script("unchanged"), "")
        self.record({"library.fetched": "run", "package.DEB": "run"})
        self.write("ui/tree/views/tree_view.cpp")
        self.assertEqual(self.script("unchanged"), "^library[.]fetched|^package[.]")
        self.write("installers/linux/debian/postinst")
        self.assertEqual(self.script("unchanged"), "^library[.]fetched")
        self.write("core/vivarium/include/vivarium/client.h")
        self.assertEqual(self.script("unchanged"), "")

    def test_gcc_checks_again_after_any_source_changes(self):
        for source in ("core/common/base/text.h", "ui/tree/views/tree_view.cpp", "app/viv/shell/shell.cpp"):
            self.record({"toolchain.gcc": "run"})
            self.assertEqual(self.script("unchanged"), "^toolchain[.]gcc")
            self.write(source)
            self.assertEqual(self.script("unchanged"), "")

    def test_a_pattern_that_matches_nothing_is_an_error(self):
        shutil.rmtree(self.root / "app/viv/server")
        with self.assertRaises(subprocess.CalledProcessError) as raised:
            self.script("unchanged")
        self.assertIn("no file matches app/viv/server/*", raised.exception.stderr)

    def test_a_check_that_did_not_run_or_failed_is_not_recorded(self):
        for results in ({}, {"library.fetched": "fail", "package.DEB": "run", "package.installed": "notrun"}):
            self.record(results)
            self.assertEqual(self.script("unchanged"), "")


if __name__ == "__main__":
    unittest.main(verbosity=2)
