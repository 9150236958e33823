#!/usr/bin/env python3
"""Extracts an example from resources/help/testing.md, and runs it with the real test framework.

    testing_test.py pytest|googletest SOURCE BUILD

All tests of the example must pass, and no lab may be left running.
"""
import os
import pathlib
import re
import sys
import tempfile

from library_test import blocks, build_project, install, manual_page, run

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "manual"))
from examples_test import kill_leftovers  # noqa: E402

TIMEOUT_SECONDS = 240


def pytest(page, folder, _build):
    [example] = [block for block in blocks(page, "python") if "import pytest" in block]
    (folder / "test_faults.py").write_text(example, encoding="utf-8")
    plugin = pathlib.Path(__file__).resolve().parents[2] / "app/pytest"
    return ["env", f"PYTHONPATH={plugin}", "/usr/bin/python3", "-B", "-m", "pytest", "-p", "pytest_vivarium.plugin"], r"\b3 passed"


def googletest(page, folder, build):
    [example], [project] = blocks(page, "cpp"), blocks(page, "cmake")
    files = {"faults_test.cpp": example, "CMakeLists.txt": project}
    programs = build_project(folder, files, install(build, folder), ["faults_test"])
    return [programs / "faults_test"], r"PASSED  \] 2 tests"


def main():
    prepare = {"pytest": pytest, "googletest": googletest}[sys.argv[1]]
    source, build = pathlib.Path(sys.argv[2]), pathlib.Path(sys.argv[3]).resolve()
    with tempfile.TemporaryDirectory(prefix="vivarium-testing-") as temporary:
        folder = pathlib.Path(temporary)
        command, summary = prepare(manual_page(source, "testing.md"), folder, build)
        environment = {"HOME": temporary, "TMPDIR": temporary, "PATH": f"{build / 'bin'}:{os.environ['PATH']}"}
        try:
            output = run(*command, cwd=folder, env=environment, timeout=TIMEOUT_SECONDS)
        finally:
            running = list(folder.rglob("ensemble.json"))
            kill_leftovers(temporary)
    print(output)
    if running or not re.search(summary, output):
        sys.exit(f"The example did not pass two tests, or left these labs running: {running}")


if __name__ == "__main__":
    main()
