#!/usr/bin/env python3
"""Checks that each linter in .ci/lint finds a deliberate mistake in any file that is not exempt.

    lint_test.py ROOT
"""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(sys.argv.pop(1)) if len(sys.argv) > 1 else pathlib.Path(__file__).parents[2]
BUILD = 'cmake_minimum_required(VERSION 3.25)\nproject(planted CXX)\nadd_library(planted core/a.cpp core/b.cpp)\n'
MOVED = """#include <string>

void take(std::string text);

inline size_t NAME(std::string text) {
    take(std::move(text));
    return text.size();
}
"""


class Lint(unittest.TestCase):
    def setUp(self):
        """Creates a small, clean project with the linters' settings and an empty Git repository."""
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name) / "project"
        (self.root / ".ci").mkdir(parents=True)
        for name in (".ci/lint", ".ci/proofs.py", ".clang-format", ".clang-tidy", ".flake8", ".eslintrc.json"):
            shutil.copy(ROOT / name, self.root / name)
        self.write(".gitignore", "/build/\n/.ci/proofs.py\n__pycache__/\n")
        self.write(".ci/lint-exempt", ".ci/lint\n")
        self.environment = {**os.environ, "VIV_PHASES": "", "XDG_CACHE_HOME": f"{folder.name}/cache"}
        self.write("CMakeLists.txt", BUILD)
        self.write("core/a.cpp", '#include "a.h"\n\nint one() {\n    return 1;\n}\n')
        self.write("core/a.h", "int one();\n")
        self.write("core/b.cpp", "int two() {\n    return 2;\n}\n")
        self.write("run", "#!/usr/bin/env bash\necho fine\n")
        self.git("init", "-q")

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def git(self, *command):
        return subprocess.run(["git", *command], cwd=self.root, check=True, capture_output=True, text=True).stdout

    def lint(self, *files):
        done = subprocess.run([self.root / ".ci/lint", *files], cwd=self.root, env=self.environment, capture_output=True, text=True)
        return done.returncode, done.stdout + done.stderr

    def assertFinds(self, *words):
        status, told = self.lint()
        self.assertEqual(status, 1, told)
        for word in words:
            self.assertIn(word, told)

    def test_a_tree_without_a_fault_passes(self):
        self.write("fine.py", "ONE = 1\n")
        status, told = self.lint()
        self.assertEqual(status, 0, told)
        for linter in ("clang-format", "clang-tidy", "flake8", "mypy", "shellcheck"):
            self.assertRegex(told, f"{linter}: [1-9] runs")

    def test_layout(self):
        self.write("core/b.cpp", "int two( ){ return 2; }\n")
        self.assertFinds("core/b.cpp:1:", "clang-format")

    def test_layout_of_java(self):
        self.write("Driver.java", "class Driver{int one( ){ return 1; }}\n")
        self.assertFinds("Driver.java:1:", "clang-format")

    def test_a_mistake_in_cpp_and_a_name_against_the_style(self):
        self.write("core/b.cpp", MOVED.replace("NAME", "left_over"))
        self.assertFinds("core/b.cpp:7:", "bugprone-use-after-move", "invalid case style for function 'left_over'")

    def test_a_header_is_seen_through_a_source_that_did_not_change(self):
        self.write(".ci/lint-exempt", ".ci/lint\ncore/a.cpp\n")
        self.write("core/a.h", MOVED.replace("NAME", "leftOver"))
        self.assertFinds("core/a.h:7:", "bugprone-use-after-move")

    def test_a_named_source_or_header_is_checked_by_itself(self):
        self.write("core/b.cpp", "int two() {\n    return 2 * one();\n}\n")
        self.write("core/a.h", MOVED.replace("NAME", "leftOver"))
        for name, finding, other in (("core/b.cpp", "core/b.cpp:2:", "a.h"), ("core/a.h", "core/a.h:7:", "b.cpp")):
            status, told = self.lint(name)
            self.assertEqual(status, 1, told)
            self.assertIn(finding, told)
            self.assertNotIn(other, told)

    def test_a_source_outside_the_unity_build_is_checked(self):
        self.write("CMakeLists.txt", BUILD + "set_source_files_properties(core/b.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)\n")
        self.write("core/b.cpp", MOVED.replace("NAME", "leftOver"))
        self.assertFinds("core/b.cpp:7:", "bugprone-use-after-move")

    def test_an_exempt_source_in_the_unity_build_is_not_reported(self):
        self.write(".ci/lint-exempt", ".ci/lint\ncore/b.cpp\n")
        self.write("core/b.cpp", MOVED.replace("NAME", "leftOver"))
        status, told = self.lint()
        self.assertEqual(status, 0, told)

    def test_a_unit_that_has_passed_is_skipped_in_another_checkout_too(self):
        self.assertIn("clang-tidy: 1 runs, 0 unchanged", self.lint()[1])
        self.root = shutil.copytree(self.root, self.root.with_name("clone"), ignore=shutil.ignore_patterns("build"))
        self.assertIn("clang-tidy: 0 runs, 1 unchanged", self.lint()[1])

    def test_a_unit_that_has_passed_is_checked_again_after_any_of_its_inputs_changes(self):
        """The unit has five mistakes, each of which one input hides. Each change reveals one, in every run."""
        settings = (ROOT / ".clang-tidy").read_text()
        build = BUILD + "target_include_directories(planted PRIVATE first second)\n"
        clean = {
            "CMakeLists.txt": build,
            ".clang-tidy": settings,
            ".ci/lint-exempt": ".ci/lint\ncore/b.cpp\n",
            "core/a.cpp": '#include "a.h"\n#include "c.h"\n\n#ifdef ZK_EXTRA\nint by_flag();\n#endif\n',
            "core/a.h": "int by_comment(); // NOLINT\nint bySettings();\n",
            "core/b.cpp": "int by_exemption();\n",
            "second/c.h": "int three();\n",
        }
        changes = {
            "by_flag": ("CMakeLists.txt", build + "add_compile_definitions(ZK_EXTRA)\n"),
            "bySettings": (".clang-tidy", settings.replace("FunctionCase, value: camelBack", "FunctionCase, value: lower_case")),
            "by_exemption": (".ci/lint-exempt", ".ci/lint\n"),
            "by_comment": ("core/a.h", clean["core/a.h"].replace("NOLINT", "A comment.")),
            "by_new_header": ("first/c.h", "int by_new_header();\n"),
        }
        for name, text in clean.items():
            self.write(name, text)
        status, told = self.lint()
        self.assertEqual(status, 0, told)

        for function, (name, text) in changes.items():
            with self.subTest(function):
                self.write(name, text)
                for _ in range(2):
                    self.assertFinds(f"invalid case style for function '{function}'")
            self.write(name, clean.get(name, ""))

    def test_only_the_files_that_differ_from_a_commit_are_read(self):
        self.write("core/b.cpp", "int in_base();\n")
        self.git("add", ".")
        self.git("-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-qm", "base")
        self.assertEqual(self.lint("--since", "HEAD")[0], 0)
        self.assertIn("in_base", self.lint("--since", "0" * 40)[1])

        for name in ("core/a.cpp", "core/a.h", "core/alone.h"):
            with self.subTest(name):
                self.write(name, "int is_new();\n")
                status, told = self.lint("--since", "HEAD")
                self.assertEqual(status, 1, told)
                self.assertIn(f"{name}:1:", told)
                self.assertNotIn("in_base", told)
            self.git("checkout", ".")
            self.git("clean", "-fq", "core")

        self.assertFinds("in_base")
        self.write(".clang-tidy", (ROOT / ".clang-tidy").read_text() + "# Changed.\n")
        self.assertIn("in_base", self.lint("--since", "HEAD")[1])

    def test_python(self):
        self.write("fine.py", "import os\n")
        self.assertFinds("fine.py:1:1: F401")

    def test_a_script(self):
        self.write("run", "#!/usr/bin/env bash\necho $1\n")
        self.assertFinds("SC2086")

    def test_types_are_checked_in_the_source_and_not_in_tests(self):
        for name in ("tool.py", "tests/tool.py"):
            self.write(name, "def untyped(x):\n    return x\n")
        status, told = self.lint()
        self.assertEqual(status, 1, told)
        self.assertRegex(told, r"(?m)^tool.py:1: error")
        self.assertNotIn("tests/tool.py", told)

    def test_javascript(self):
        self.write("page.js", "let = = 1;\n")
        self.assertFinds("page.js:1", "SyntaxError")

    def test_eslint_and_tsc_each_find_a_mistake_in_the_script_of_a_page(self):
        script = "'use strict';\n/** @param {string} text */\nconst isEmpty = (text) => text.length === 0;\nisEmpty(document.title);\n"
        for old, new, found, silent in (("===", "==", "[Error/eqeqeq]", "error TS"), ("document.title", "1", "error TS2345", "[Error/")):
            self.write("resources/player/page.js", script.replace(old, new))
            status, told = self.lint("resources/player/page.js")
            self.assertEqual(status, 1, told)
            self.assertIn(found, told)
            self.assertNotIn(silent, told)

    def test_an_exempt_file_stays_exempt_after_a_change_and_a_move(self):
        self.write("core/b.cpp", "int two( ){ return 2; }\n")
        self.write("fine.py", "import os\n")
        self.write(".ci/lint-exempt", ".ci/lint\ncore/b.cpp\nfine.py\n")
        commit = ("-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-qam", "test")
        for step in (("add", "."), commit, ("mv", "fine.py", "moved.py"), commit):
            self.git(*step)
            status, told = self.lint()
            self.assertEqual(status, 0, told)
        self.write("moved.py", "import sys\n")
        self.assertEqual(self.lint()[0], 0)
        self.assertEqual(self.lint("moved.py")[0], 0)

    def test_ci_fails_with_them_and_runs_the_tests_all_the_same(self):
        shutil.copy(ROOT / ".ci/run", self.root / ".ci/run")
        self.write(".ci/lint-base", "# An unknown commit.\n0000000\n")
        self.write("tests/phases.sh", (ROOT / "tests/phases.sh").read_text())
        for name in ("installers/setup", "test", ".ci/includes"):
            self.write(name, f"#!/usr/bin/env bash\necho this was {name} \"$@\"\n")
            (self.root / name).chmod(0o755)
        self.write("CMakePresets.json", '{"version": 6, "configurePresets": [{"name": "release"}]}')
        # At the lowest priority, the linters would wait for minutes while other tests use the processors.
        self.write("build/bin/nice", '#!/bin/sh\nshift 2\nexec "$@"\n')
        (self.root / "build/bin/nice").chmod(0o755)
        self.environment["PATH"] = f"{self.root}/build/bin:{os.environ['PATH']}"
        for content, status in (("ONE = 1\n", 0), ("import os\n", 1)):
            self.write("fine.py", content)
            done = subprocess.run(["bash", self.root / ".ci/run"], env=self.environment, capture_output=True, text=True)
            self.assertEqual(done.returncode, status, done.stdout + done.stderr)
            self.assertRegex(done.stdout, r"(?s)this was test --slow\nthis was test --applications ")
            self.assertRegex(done.stdout, r"(?s)this was test .*\d+ s +Linting\n.*\d+ s +Total")

        for part, status, present, absent in (("checks", 1, ".ci/includes", "test"), ("tests", 0, "test", ".ci/includes")):
            done = subprocess.run(["bash", self.root / ".ci/run", part], env=self.environment, capture_output=True, text=True)
            self.assertEqual(done.returncode, status, done.stdout + done.stderr)
            self.assertIn(f"this was {present} ", done.stdout)
            self.assertNotIn(f"this was {absent} ", done.stdout)


if __name__ == "__main__":
    unittest.main(verbosity=2)
