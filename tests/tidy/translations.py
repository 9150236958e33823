#!/usr/bin/env python3
"""translations.py SOURCE_DIR LUPDATE: checks that lupdate extracts every translatable message in core.

This script finds the Core::tr() calls independently of lupdate. Each message must appear in lupdate's context "Core" without a
disambiguation comment. Such a comment means that lupdate mistook a string literal argument for one.
"""
import pathlib
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as xml

CALL = re.compile(r'\bCore::tr\(\s*((?:"(?:[^"\\]|\\.)*"\s*)+)')
LITERAL = re.compile(r'"((?:[^"\\]|\\.)*)"')
ESCAPES = {"n": "\n", "t": "\t", '"': '"', "\\": "\\"}


def texts(source):
    """Yields the message of each Core::tr() call in a C++ source, ignoring comments."""
    code = re.sub(r'("(?:[^"\\]|\\.)*")|//[^\n]*', lambda found: found[1] or "", source)
    for call in CALL.finditer(code):
        text = "".join(LITERAL.findall(call[1]))
        yield re.sub(r"\\(.)", lambda found: ESCAPES[found[1]], text)


def collected(lupdate, folders):
    """Returns the (message, comment) pairs that lupdate finds in the context "Core"."""
    with tempfile.TemporaryDirectory() as place:
        catalogue = pathlib.Path(place, "core.ts")
        subprocess.run([lupdate, "-silent", "-extensions", "cpp,h", *folders, "-ts", catalogue], check=True,
                       stderr=subprocess.DEVNULL)
        for context in xml.parse(catalogue).getroot().iter("context"):
            if context.findtext("name") == "Core":
                return [(message.findtext("source"), message.findtext("comment")) for message in context.iter("message")]
    return []


def main():
    root, lupdate = pathlib.Path(sys.argv[1]), sys.argv[2]
    folders = [root / "core", root / "app"]
    found = collected(lupdate, folders)
    known = {text for text, _ in found}
    faults = [f"lupdate mistakes the argument {comment!r} for a comment: {text!r}" for text, comment in found if comment]
    count = 0
    for folder in folders:
        for file in sorted(folder.rglob("*.cpp")) + sorted(folder.rglob("*.h")):
            for text in texts(file.read_text()):
                count += 1
                if text not in known:
                    faults.append(f"{file.relative_to(root)}: lupdate does not extract {text!r}")
    if count < 500:
        faults.append(f"only {count} messages were found in core, so this script probably fails to parse the sources")
    print("\n".join(faults) or f"lupdate extracts all {count} messages of core")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
