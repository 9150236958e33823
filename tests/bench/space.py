#!/usr/bin/env python3
"""Measures how fast Vivarium scans a large tree, and how much memory it needs to compare two, on a local Apache server.

    tests/bench/space.py [--viv build/package/bin/viv] [--dir build/bench] [--znodes 1000000] [--fanout 1000] [--rounds 3] [PHASE ...]

Phases (default: both):

  scan   Alternates `viv shell du`, which uses the same scan as the Space page, and a recursive walk with kazoo. The walk
         sends one request per znode, as the scan does, and waits for each response. Target: at least 5 times as fast.
  diff   Reports the peak resident memory of `viv shell diff` on two trees of this size. Target: under 300 MB.

Each tree has --znodes leaves with values of 100 bytes, --fanout below each parent. Set both to the same number for one very
long child list. The results are checked against the known size of the tree. The server needs about 1 GB of memory per million
znodes. Prints Markdown, and exits with 1 if a target is missed. Requires Linux.
"""
import argparse
import collections
import json
import pathlib
import shutil
import statistics
import subprocess
import sys
import time

from kazoo.client import KazooClient

import compare

VALUE = b"v" * 100
CREATES_PER_MULTI, MULTIS_IN_FLIGHT = 1000, 8
TARGET_RATIO, TARGET_MB = 5, 300
PHASES = ("scan", "diff")

# A child inherits the peak memory of the process that starts it, so a small process has to start the measured one.
WITH_PEAK_MEMORY = """import resource, subprocess, sys
subprocess.run(sys.argv[1:])
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)"""


def tree(root, leaves, fanout):
    """Yields the path and value of each znode, parents first."""
    yield root, b""
    for leaf in range(leaves):
        parent = f"{root}/parent-{leaf // fanout:06}"
        if leaf % fanout == 0:
            yield parent, b""
        yield f"{parent}/leaf-{leaf:010}", VALUE


def load(client, znodes):
    """Creates the znodes with pipelined multis. Returns their number and the total size of their values."""
    in_flight, multi, count, size = collections.deque(), client.transaction(), 0, 0

    def wait_until(remaining):
        while len(in_flight) > remaining:
            for result in in_flight.popleft().get():
                if isinstance(result, Exception):
                    raise result

    for path, value in znodes:
        multi.create(path, value)
        count, size = count + 1, size + len(value)
        if count % CREATES_PER_MULTI == 0:
            in_flight.append(multi.commit_async())
            multi = client.transaction()
            wait_until(MULTIS_IN_FLIGHT)
    if multi.operations:
        in_flight.append(multi.commit_async())
    wait_until(0)
    return count, size


def walk(client, path):
    """Returns the number of znodes in a subtree and the total size of their values."""
    children, stat = client.get_children(path, include_data=True)
    count, size = 1, stat.dataLength
    for name in children:
        below = walk(client, f"{path}/{name}")
        count, size = count + below[0], size + below[1]
    return count, size


def du(shell, path):
    total = compare.run_json([*shell, "du", "-s", path])["subtrees"][0]
    return total["znodes"], total["bytes"]


def with_peak_memory(command):
    """Returns the JSON output of a command, and its peak resident memory in MB."""
    lines = subprocess.run([sys.executable, "-S", "-c", WITH_PEAK_MEMORY, *command], stdout=subprocess.PIPE, check=True).stdout.splitlines()
    return json.loads(lines[0]), int(lines[-1]) * 1024 / 1e6


def measure_scan(client, shell, expected, rounds):
    # The first scan also lets the server compile its read path.
    _, megabytes = with_peak_memory([*shell, "du", "-s", "/a"])
    runs = {"viv shell du": lambda: du(shell, "/a"), "Recursive walk with kazoo": lambda: walk(client, "/a")}
    seconds = {name: [] for name in runs}
    for number in range(1, rounds + 1):
        for name, run in runs.items():
            start = time.monotonic()
            result = run()
            seconds[name].append(time.monotonic() - start)
            if result != expected:
                sys.exit(f"{name} measured {result} znodes and bytes instead of {expected}.")
            print(f"Round {number}, {name}: {seconds[name][-1]:.2f} s", file=sys.stderr)
    for name, each in seconds.items():
        print(f"| {name} | {statistics.median(each):.2f} s ({min(each):.2f} to {max(each):.2f}) |")
    ours, theirs = map(statistics.median, seconds.values())
    print(f"| Ratio of the medians | {theirs / ours:.1f} (target: at least {TARGET_RATIO}) |")
    print(f"| Peak memory of viv shell du | {megabytes:.0f} MB |", flush=True)
    return theirs / ours >= TARGET_RATIO


def measure_diff(client, shell, arguments):
    count, _ = load(client, tree("/b", arguments.znodes, arguments.fanout))
    client.set("/b/parent-000000", b"changed")
    client.create("/b/extra")
    start = time.monotonic()
    result, megabytes = with_peak_memory([*shell, "diff", "/a", "/b"])
    seconds = time.monotonic() - start
    if (result.get("compared"), result.get("differing")) != (count + 1, 2):
        sys.exit(f"diff should compare {count + 1} znodes and find 2 differences, but printed {result}.")
    print(f"| viv shell diff | {seconds:.2f} s |")
    print(f"| Peak memory of viv shell diff | {megabytes:.0f} MB (target: under {TARGET_MB}) |", flush=True)
    return megabytes < TARGET_MB


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--viv", default="build/package/bin/viv")
    parser.add_argument("--dir", default="build/bench")
    parser.add_argument("--znodes", type=int, default=1_000_000)
    parser.add_argument("--fanout", type=int, default=1000)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("phases", nargs="*", metavar="PHASE", default=PHASES)
    arguments = parser.parse_args()
    if not set(arguments.phases) <= set(PHASES):
        parser.error(f"the phases are {' and '.join(PHASES)}")
    if min(arguments.znodes, arguments.fanout, arguments.rounds) < 1:
        parser.error("--znodes, --fanout and --rounds must be positive")
    return arguments


def main():
    arguments = parse_arguments()
    heap_mb = 512 + arguments.znodes * (2 if "diff" in arguments.phases else 1) // 1000
    compare.OTHERS["other"] = compare.apache(compare.peers.JAVA_CLASSPATH, heap_mb=heap_mb)
    folder, viv = pathlib.Path(arguments.dir).resolve() / "space", str(pathlib.Path(arguments.viv).resolve())
    server = compare.Team("other", folder, viv, 1)
    client = KazooClient(server.connect(), timeout=40)
    shell = [viv, "shell", "-server", server.connect(), "--json"]
    met = []
    try:
        server.start()
        client.start()
        expected = load(client, tree("/a", arguments.znodes, arguments.fanout))
        print(f"| {expected[0]:,} znodes on Apache ZooKeeper {'.'.join(map(str, compare.peers.APACHE))} | Result |\n|---|---|")
        if "scan" in arguments.phases:
            met.append(measure_scan(client, shell, expected, arguments.rounds))
        if "diff" in arguments.phases:
            met.append(measure_diff(client, shell, arguments))
    finally:
        client.stop()
        server.stop()
        shutil.rmtree(folder)
    return 0 if all(met) else 1


if __name__ == "__main__":
    sys.exit(main())
