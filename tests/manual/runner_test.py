#!/usr/bin/env python3
"""Checks that examples_test.py fails for each kind of broken example."""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

RUNNER = pathlib.Path(__file__).with_name("examples_test.py")
GOOD = "<!-- file: a.txt -->\n```ini\none\n```\n```sh\ncat a.txt  # Print it.\n```\n<!-- output -->\n```text\none\n```\n"


class Runner(unittest.TestCase):
    def check(self, english, chinese=None):
        with tempfile.TemporaryDirectory() as directory:
            manual = pathlib.Path(directory, "resources/help")
            (manual / "zh_CN").mkdir(parents=True)
            (manual / "a.md").write_text(english, encoding="utf-8")
            (manual / "zh_CN/a.md").write_text(chinese or english, encoding="utf-8")
            (manual / "tutorial.md").write_text("```sh\nmkdir ~/tutorial\n```\n", encoding="utf-8")
            pathlib.Path(directory, "viv").write_text("#!/bin/sh\nmkdir ~/lab\n", encoding="utf-8")
            pathlib.Path(directory, "viv").chmod(0o755)
            result = subprocess.run([sys.executable, RUNNER, directory, directory, "a.md"], capture_output=True, text=True)
        self.assertEqual(result.returncode, int("FAILED" in result.stdout), result.stderr)
        return result.stdout

    def test_a_correct_page_passes_with_translated_comments(self):
        self.assertRegex(self.check(GOOD, GOOD.replace("Print it.", "输出。")), r"\Aa.md: 1 run, 0 not run, .* s\n\Z")

    def test_a_failing_command_is_named(self):
        self.assertIn("failed with status 1: cat missing", self.check("```sh\ncat missing\ntrue\n```\n"))

    def test_wrong_output_fails(self):
        self.assertIn("'two' is not in the output", self.check(GOOD.replace("text\none", "text\ntwo")))

    def test_only_numbers_may_vary_and_only_on_request(self):
        page = "```sh\necho 'session 0x1f  took 9 ms'\n```\n<!-- output: numbers vary -->\n```text\nsession 0xa20 took 125 ms\n```\n"
        self.assertNotIn("FAILED", self.check(page))
        self.assertIn("is not in the output", self.check(page.replace("125 ms", "125 s")))
        self.assertIn("is not in the output", self.check(page.replace(": numbers vary", "")))

    def test_the_output_of_a_hidden_command_is_checked(self):
        page = "<!-- run: echo one -->\n<!-- output -->\n```text\none\n```\n"
        self.assertNotIn("FAILED", self.check(page))
        self.assertIn("'one' is not in the output", self.check(page.replace("echo one", "echo two")))

    def test_a_block_that_nothing_runs_fails(self):
        self.assertIn("no test runs this block", self.check("```cpp\nint main() {}\n```\n"))
        self.assertIn("does not exist", self.check("<!-- tested by: nothing.py -->\n```cpp\nint main() {}\n```\n"))

    def test_a_translation_with_other_commands_fails(self):
        self.assertIn("differs from the English", self.check(GOOD, GOOD.replace("cat ", "tac ")))

    def test_a_page_that_needs_a_clean_machine_fails(self):
        for directory in ("tutorial", "lab"):
            self.assertIn("FAILED a.md after the tutorial", self.check(f"```sh\nmkdir ~/{directory}\n```\n"))

    def test_a_page_that_needs_the_tutorial_fails(self):
        self.assertIn("FAILED a.md, line 1", self.check("```sh\nls ~/tutorial\n```\n"))

    def test_an_example_that_never_ends_fails(self):
        with unittest.mock.patch.dict(os.environ, VIV_EXAMPLES_TIMEOUT="0.2"):
            self.assertIn("a.md, line 1: timeout", self.check("```sh\ntail -f /dev/null\n```\n"))

    def test_a_process_that_is_left_running_fails(self):
        start = "python3 -c \"import subprocess; subprocess.Popen(['tail', '-f', '/dev/null'])\""
        self.assertIn("left running: tail", self.check(f"```sh\n{start}\n```\n"))

    def test_a_process_that_is_still_exiting_passes(self):
        start = "python3 -c \"import subprocess; subprocess.Popen(['timeout', '0.3', 'tail', '-f', '/dev/null'])\""
        self.assertNotIn("FAILED", self.check(f"```sh\n{start}\n```\n"))


if __name__ == "__main__":
    unittest.main()
