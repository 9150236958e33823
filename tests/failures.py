#!/usr/bin/env python3
"""Prints why each test in CTest's JUnit file failed, in a few lines.

    failures.py RESULTS

The full output of a failed test is thousands of lines above the end of a run, and CI services often show only the end.
"""
import re
import sys
import xml.etree.ElementTree as xml

MOST_TESTS, MOST_LINES, MOST_CHARACTERS = 5, 8, 600
# A report of GoogleTest, a heading or an exception of Python's unittest, a test's own frame in a traceback, or a sanitizer's summary.
REASON = re.compile(r'^\S+:\d+: Failure\n(?:[^\[\n].*\n){0,5}|^(?:FAIL|ERROR|SUMMARY): .*|^[\w.]*(?:Error|Exception|Expired)\b.*'
                    r'|^  File ".*_test\.py", line \d+, in (?:test|setUp).*', re.M)


def reasons(output):
    """Returns the lines that explain a failure. If there are none, as after a crash or a timeout, it returns the last lines."""
    lines = [line for found in REASON.findall(output) for line in found.splitlines()]
    return lines[:MOST_LINES] or output.splitlines()[-MOST_LINES:]


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    failed = [test for test in xml.parse(sys.argv[1]).iter("testcase") if test.get("status") == "fail"]
    for test in failed[:MOST_TESTS]:
        print(f"== {test.get('name')} failed after {float(test.get('time', 0)):.0f} s")
        for line in reasons(test.findtext("system-out", "")):
            print("  ", line.strip()[:MOST_CHARACTERS])


if __name__ == "__main__":
    main()
