"""Tests .ci/includes in a small repository with a unity build and a precompiled header. CXX selects the compiler."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

SCRIPT = pathlib.Path(__file__).resolve().parents[2] / ".ci/includes"
FILES = {
    "CMakeLists.txt": "cmake_minimum_required(VERSION 3.22)\nproject(sample CXX)\nadd_library(sample a.cpp b.cpp)\n"
                      "target_precompile_headers(sample PRIVATE precompiled.h)\n",
    ".gitignore": "build\n__pycache__\n",
    "precompiled.h": "#pragma once\nstruct Precompiled {};\n",
    "a.cpp": "struct Neighbour {};\n",
    "b.h": '#include "precompiled.h"\n',
    "b.cpp": '#include "b.h"\nPrecompiled value;\n',
}


class Includes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        os.environ.pop("VIV_BASE_COMMIT", None)
        cls.root = pathlib.Path(tempfile.mkdtemp(prefix="with space "))
        cls.addClassCleanup(shutil.rmtree, cls.root)
        (cls.root / ".ci").mkdir()
        for script in (SCRIPT, SCRIPT.with_name("proofs.py")):
            shutil.copy(script, cls.root / ".ci")
        for name, text in FILES.items():
            (cls.root / name).write_text(text)
        subprocess.run(["cmake", "-B", "build/release", "-G", "Ninja", "-DCMAKE_UNITY_BUILD=ON", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON"],
                       cwd=cls.root, check=True, stdout=subprocess.DEVNULL)

    def setUp(self):
        shutil.rmtree(self.root / ".git", ignore_errors=True)
        os.environ["XDG_CACHE_HOME"] = tempfile.mkdtemp(dir=self.root / "build")
        self.git("init")
        self.commit(FILES)

    def git(self, *arguments):
        subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false", *arguments],
                       cwd=self.root, check=True, capture_output=True)

    def commit(self, files):
        for name, text in files.items():
            (self.root / name).write_text(text)
        self.git("add", ".")
        self.git("commit", "-m", "Change")

    def expect(self, status, text, *options, keep_proofs=False):
        if not keep_proofs:
            shutil.rmtree(os.environ["XDG_CACHE_HOME"], ignore_errors=True)
        done = subprocess.run([sys.executable, self.root / ".ci/includes", *options], capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        self.assertIn(text, done.stdout)

    def test_a_name_from_another_source_of_the_unity_build_is_reported(self):
        self.commit({"b.cpp": "Neighbour value;\n"})
        self.expect(1, "b.cpp does not compile by itself")

    def test_a_deleted_include_is_reported_although_it_is_precompiled(self):
        self.commit({"b.h": ""})
        self.expect(1, "b.cpp does not compile by itself")

    def test_new_comments_and_blank_lines_are_ignored(self):
        self.commit({"a.cpp": "int changed;\n", "b.cpp": FILES["b.cpp"] + "\n  // A comment.\n"})
        self.expect(0, "Passed: 1. Failed: 0.")

    def test_the_base_commit_selects_the_changes(self):
        self.commit({"a.cpp": "int first;\n"})
        self.commit({"b.cpp": "int second;\n"})
        self.expect(0, "Passed: 1.", "--base", "HEAD~")
        self.expect(0, "Passed: 2.", "--base", "0" * 40)

        self.git("update-ref", "refs/remotes/origin/HEAD", "HEAD~")
        self.expect(0, "Passed: 1.")
        self.git("update-ref", "refs/remotes/origin/HEAD", "HEAD")
        self.expect(0, "Passed: 2.")

    def test_every_source_is_checked_if_there_is_no_history(self):
        self.expect(0, "Passed: 2.")
        shutil.rmtree(self.root / ".git")
        self.expect(0, "Passed: 2.")

    def test_a_source_that_has_passed_is_skipped_until_a_file_that_it_includes_changes(self):
        self.commit({"a.cpp": "int first;\n", "b.cpp": FILES["b.cpp"] + "int second;\n"})
        self.expect(0, "Passed: 2.")
        self.expect(0, "Passed: 0. Failed: 0. Unchanged since they passed: 2.", keep_proofs=True)

        self.commit({"precompiled.h": ""})
        for _ in range(2):
            self.expect(1, "Passed: 0. Failed: 1. Unchanged since they passed: 1.", keep_proofs=True)


if __name__ == "__main__":
    unittest.main()
