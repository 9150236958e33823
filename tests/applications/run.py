#!/usr/bin/python3
"""Runs real applications on Vivarium and on Apache ZooKeeper. `./test --applications` builds Vivarium, and then calls this script.

Each NAME_test.py below this folder is an application. Select one as NAME, or a part of it as NAME.CLASS or NAME.CLASS.TEST.
"""
import argparse
import os
import pathlib
import subprocess
import sys
import time

sys.dont_write_bytecode = True
import maven  # noqa: E402

HERE = pathlib.Path(__file__).resolve().parent
SCRIPTS = {script.name.removesuffix("_test.py"): script for script in sorted(HERE.rglob("*_test.py"))}
ENVIRONMENT = {**os.environ, "PYTHONPATH": f"{HERE}:{HERE.parent / 'interop'}", "PYTHONDONTWRITEBYTECODE": "1"}


def command(selection):
    name, _, part = selection.partition(".")
    # The servers' ports stay claimed, and the proxies' sockets open, until the script exits.
    return [sys.executable, "-W", "ignore::ResourceWarning", str(SCRIPTS[name]), *filter(None, [part])]


def run_all(selections):
    """Runs the scenarios one after another, prints their durations, and returns whether all have passed."""
    results = []
    for selection in selections:
        print(f"== {selection}", flush=True)
        started = time.monotonic()
        status = subprocess.run(command(selection), env=ENVIRONMENT).returncode
        results.append((selection, time.monotonic() - started, status == 0))

    for selection, seconds, passed in results:
        print(f"{seconds:6.0f} s  {selection} {'passed' if passed else 'FAILED'}")
    return all(passed for _, _, passed in results)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("selections", nargs="*", metavar="NAME", help=f"{', '.join(SCRIPTS)}; the default is all of them")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--hold", action="store_true", help="start one application, print its addresses, and leave it running")
    mode.add_argument("--record", action="store_true", help="also save the applications' trees in tests/vectors/applications")
    mode.add_argument("--download", action="store_true", help="only download the applications and compile their drivers")
    arguments = parser.parse_args()

    selections = arguments.selections or list(SCRIPTS)
    names = [selection.partition(".")[0] for selection in selections]
    if unknown := [name for name in names if name not in SCRIPTS]:
        parser.error(f"unknown application {unknown[0]!r}; choose from {', '.join(SCRIPTS)}")

    if arguments.download:
        for name in names:
            if SCRIPTS[name].with_name("pom.xml").exists():
                maven.application(SCRIPTS[name].parent)
        maven.zookeeper()
        return 0

    if arguments.hold:
        if len(arguments.selections) != 1:
            parser.error("--hold needs one application, such as kafka or kafka.OnApache")
        selection = selections[0] if "." in selections[0] else f"{selections[0]}.OnVivarium"
        os.execve(sys.executable, command(selection), {**ENVIRONMENT, "VIV_HOLD": "1"})

    if arguments.record:
        ENVIRONMENT["VIV_RECORD"] = "1"
    return 0 if run_all(selections) else 1


if __name__ == "__main__":
    sys.exit(main())
