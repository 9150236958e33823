#!/usr/bin/env python3
"""gcc_test.py GXX BUILD: checks the syntax and types of the programs' sources with GCC, as a Clang build has joined them."""
import json
import pathlib
import re
import subprocess
import sys


def main():
    compiler, build = sys.argv[1], pathlib.Path(sys.argv[2])
    units = [unit for unit in json.loads((build / "compile_commands.json").read_text())
             if pathlib.Path(unit["command"].split(" -o ")[1]).parts[0] in ("core", "ui", "app") and "_pch.dir" not in unit["file"]]
    if not units:
        sys.exit(f"{build} has no sources to check.")
    # GCC is faster with huge pages, and if it collects garbage less often (the unit is kB).
    check = f"GLIBC_TUNABLES=glibc.malloc.hugetlb=1 {compiler} --param=ggc-min-heapsize=1048576 -fsyntax-only -w"
    failed = 0
    for unit in units:
        flags = re.sub(r" -Xclang \S+| -o \S+", "", unit["command"]).split(" ", 1)[1]
        failed += subprocess.run(f"{check} {flags}", shell=True, cwd=unit["directory"]).returncode != 0
    print(f"GCC rejected {failed} of {len(units)} translation units.")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
