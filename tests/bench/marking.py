#!/usr/bin/env python3
"""Measures how long `viv lesson grade` takes for 200 attempts at each of three built-in exercises.

    tests/bench/marking.py [--viv build/package/bin/viv]

Each attempt is a solution with up to six random actions or waits inserted. Prints Markdown, and exits with status 1 if a time
misses the target.
"""
import argparse
import json
import pathlib
import random
import subprocess
import sys
import tempfile
import time

ATTEMPTS, TARGET_SECONDS = 200, 5
EXERCISES = {
    "partition": ("Make a logged write disappear", ["split 3", "A: create /y 7", "wait", "heal all", "wait"]),
    "move-the-leader": ("Replace the leader without a crash", ["split 4 5", "wait", "heal all", "wait"]),
    "smallest-id-wins": ("Make server 1 win among five", ["crash 2", "crash 3", "A: set /x 8", "crash 4", "crash 5", "start 2", "start 3"]),
}


def write_attempts(folder, title, solution):
    choices = random.Random(1)
    for number in range(ATTEMPTS):
        actions = list(solution)
        for _ in range(number % 7):
            actions.insert(choices.randrange(len(actions)), choices.choice([*solution, "wait"]))
        file = folder / f"{number}.json"
        file.write_text(json.dumps({"vivarium": "attempt", "version": 1, "exercise": title, "actions": actions}))
        yield file


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--viv", default="build/package/bin/viv")
    viv = parser.parse_args().viv

    print("| Exercise | Solved | Time (s) |\n|---|---|---|")
    slowest = 0
    for name, (title, solution) in EXERCISES.items():
        with tempfile.TemporaryDirectory() as folder:
            files = list(write_attempts(pathlib.Path(folder), title, solution))
            start = time.monotonic()
            marks = subprocess.run([viv, "lesson", "grade", "--csv", name, *files], capture_output=True, text=True, check=True).stdout
            seconds = time.monotonic() - start
        print(f"| `{name}` | {marks.count(',solved,')} of {ATTEMPTS} | {seconds:.1f} |")
        slowest = max(slowest, seconds)
    return int(slowest > TARGET_SECONDS)


if __name__ == "__main__":
    sys.exit(main())
