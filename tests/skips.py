#!/usr/bin/env python3
"""Prints each unexpected skip in CTest's JUnit file, and exits with 1 if there is one.

    skips.py RESULTS

A test skips itself if the machine lacks a program or a permission. In CI, that would silently leave code untested.
"""
import re
import sys
import xml.etree.ElementTree as xml

EXPECTED = re.compile(r"LiveLessons\..*/expired_lock\b")  # Only a simulated client can be paused.
# A suite of Python's unittest passes even if it has skipped some of its cases.
SKIPPED_CASES = re.compile(r"^OK \(.*skipped=\d+", re.M)


def is_skipped(test):
    return test.get("status") in ("notrun", "disabled") or SKIPPED_CASES.search(test.findtext("system-out", ""))


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    skipped = [test.get("name", "") for test in xml.parse(sys.argv[1]).iter("testcase") if is_skipped(test)]
    unexpected = [name for name in skipped if not EXPECTED.search(name)]
    for name in unexpected:
        print(f"== {name} was skipped, wholly or partly. Run it with ctest --verbose to see why.")
    sys.exit(1 if unexpected else 0)


if __name__ == "__main__":
    main()
