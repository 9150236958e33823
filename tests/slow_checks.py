#!/usr/bin/env python3
"""Decides which slow checks ./test may skip: those whose files are unchanged since they last passed.

    slow_checks.py unchanged        prints a CTest pattern for these checks, or nothing
    slow_checks.py record RESULTS   writes those that passed in CTest's JUnit file to slow_checks.json

The record is in the repository, so that a fresh clone can use it. ./test --all runs every check.
"""
import hashlib
import json
import pathlib
import sys
import xml.etree.ElementTree as xml

ROOT = pathlib.Path(__file__).resolve().parent.parent
RECORD = ROOT / "tests/slow_checks.json"
BUILD_FILES = ["CMakeLists.txt", "CMakePresets.json", "core/**/CMakeLists.txt", "installers/*.cmake*"]
# The start of the tests' names, and the files that they depend on beyond what the other tests cover.
CHECKS = {
    "library.fetched": [*BUILD_FILES, "core/vivarium/**/*", "resources/help/library.md", "tests/library/*"],
    "package.": [*BUILD_FILES, "ui/CMakeLists.txt", "app/**/CMakeLists.txt", "app/*/main.cpp", "app/viv/completion/*",
                 "app/viv/libraries/*", "app/viv/server/*", "installers/**/*", "LICENSES/*", "resources/zoo_sample.cfg",
                 "resources/vivarium.svg", "tests/installers/*"],
    "toolchain.gcc": [*BUILD_FILES, "core/**/*", "ui/**/*", "app/**/*", "tests/toolchains/*"],
}


def fingerprint(patterns):
    for pattern in patterns:
        if not any(ROOT.glob(pattern)):
            sys.exit(f"tests/slow_checks.py: no file matches {pattern}. Correct or remove the pattern.")
    files = sorted({file for pattern in patterns for file in ROOT.glob(pattern) if file.is_file()})
    digest = hashlib.sha256()
    for file in files:
        digest.update(file.relative_to(ROOT).as_posix().encode() + hashlib.sha256(file.read_bytes()).digest())
    return digest.hexdigest()


def main():
    now = {name: fingerprint(patterns) for name, patterns in CHECKS.items()}
    passed = json.loads(RECORD.read_text())["passed"] if RECORD.exists() else {}
    if sys.argv[1:] == ["unchanged"]:
        names = [name for name in now if passed.get(name) == now[name]]
        for name in names:
            print(f"Skipping {name}*: its files have not changed since it passed. ./test --all runs it.", file=sys.stderr)
        print("|".join("^" + name.replace(".", "[.]") for name in names))
        return
    if len(sys.argv) != 3 or sys.argv[1] != "record":
        sys.exit(__doc__)
    results = {test.get("name"): test.get("status") for test in xml.parse(sys.argv[2]).iter("testcase")}
    # A check that was skipped, or that this system does not have, has not passed.
    updated = passed | {name: now[name] for name in now
                        if {status for test, status in results.items() if test.startswith(name)} == {"run"}}
    if updated != passed:
        RECORD.write_text(json.dumps({"version": 1, "passed": updated}, indent=2) + "\n")
        print("Updated tests/slow_checks.json. Commit it, so that other checkouts skip these checks too.")


if __name__ == "__main__":
    main()
