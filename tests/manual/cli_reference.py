#!/usr/bin/env python3
"""Checks or regenerates the command-line reference, cli.md, from the --help output of the built programs.

    cli_reference.py SOURCE_DIR BIN_DIR

The script exits with 1 if the generated block of resources/help/cli.md or of a translation is out of date. If VIV_REWRITE
is set, it updates the pages instead.
"""
import argparse
import difflib
import os
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

MARKER, END_MARKER = "<!-- generated: commands -->\n", "<!-- end generated -->\n"
WIDTH = 110


def help_of(programs: pathlib.Path, command: list[str]) -> str:
    environment = {**os.environ, "LC_ALL": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen", "COLUMNS": str(WIDTH)}
    done = subprocess.run([*command, "--help"], executable=programs / command[0], env=environment, check=True,
                          capture_output=True, encoding="utf-8", timeout=60)
    # Qt adds --help-all, and its description depends on the version of Qt.
    return re.sub(r"^  --help-all .*\n(?: {4,}.*\n)*", "", done.stdout, flags=re.M)


def subcommands_in(text: str) -> list[str]:
    return re.findall(r"^  ([a-z][\w-]*)", "".join(re.findall(r"^[\w ]*commands:\n((?: .*\n)+)", text, re.M | re.I)), re.M)


def sections(programs: pathlib.Path, command: list[str]) -> Iterator[str]:
    """Yields the section of a command, followed by those of its subcommands."""
    text = help_of(programs, command)
    level = "#" * max(2, len(command))
    yield f"\n{level} {' '.join(command)}\n\n```text\n{text.strip()}\n```\n"
    for name in subcommands_in(text):
        yield from sections(programs, [*command, name])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("source", type=pathlib.Path, metavar="SOURCE_DIR")
    parser.add_argument("programs", type=pathlib.Path, metavar="BIN_DIR")
    arguments = parser.parse_args()
    rewrite = "VIV_REWRITE" in os.environ
    programs, manual = arguments.programs.resolve(), arguments.source / "resources/help"

    reference = "".join([*sections(programs, ["viv"]), *sections(programs, ["vivarium"]), END_MARKER])

    status = 0
    for page in [manual / "cli.md", *sorted(manual.glob("*/cli.md"))]:
        introduction, marker, current = page.read_text(encoding="utf-8").partition(MARKER)
        if not marker:
            sys.exit(f"{page} does not contain this line: {MARKER}")
        if rewrite:
            page.write_text(introduction + MARKER + reference, encoding="utf-8")
        elif difference := list(difflib.unified_diff(current.splitlines(), reference.splitlines(), str(page), "--help", lineterm="")):
            print(*difference, f"{page} is out of date. Run this test with VIV_REWRITE=1.", sep="\n")
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
