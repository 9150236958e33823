#!/usr/bin/env python3
"""Measures `viv inspect` and the console's History functions on a large data directory, and prints Markdown.

    cmake --build --preset package --target viv inspect_bench
    tests/bench/history.py [--transactions 10000000] [--znodes 1000000] [--dir build/bench]

The generated logs are rolled and preallocated as by Apache's server with its default snapCount, and the snapshots are fuzzy.
Keeping every snapshot would take 25 GB, so only the last few and one in --keep-every are written. That makes the way to most
zxids longer than in a real directory. The default size needs under 6 GB of disk. All files are in the page cache when they
are measured. Apache's zkTxnLogToolkit reads one file, so both tools list the same log of a second, smaller directory.
"""
import argparse
import json
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "interop"))
import peers  # noqa: E402

TOOLKIT = ["java", "-cp", f"{peers.JAVA_CLASSPATH}:/usr/share/java/commons-cli.jar",
           "org.apache.zookeeper.server.persistence.TxnLogToolkit"]
MB = 1e6


def run(command, output=subprocess.PIPE):
    """Returns the seconds, the peak memory in bytes, and the output."""
    start = time.monotonic()
    with tempfile.TemporaryFile() as errors, subprocess.Popen([str(word) for word in command], stdout=output, stderr=errors) as process:
        text = process.stdout.read() if process.stdout else b""
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode != 0:
            errors.seek(0)
            sys.exit(f"Exit status {process.returncode}: {' '.join(map(str, command))}\n{errors.read().decode()}")
    return time.monotonic() - start, usage.ru_maxrss * 1024, text


def median_seconds(command, runs):
    return statistics.median(run(command, subprocess.DEVNULL)[0] for _ in range(runs))


def zxids_of(folder, kind):
    return sorted(int(file.suffix[1:], 16) for file in folder.glob(f"version-2/{kind}.*"))


def hardest_zxids(folder, last):
    """Returns zxids at the end of the longest replays, within a fuzzy snapshot, and at the end of the logs."""
    snapshots = zxids_of(folder, "snapshot")
    chosen = {snapshots[1], snapshots[len(snapshots) // 2], snapshots[max(1, len(snapshots) - 4)]}
    return sorted({hex(zxid + step) for zxid in chosen for step in (-1, 50)} | {last})


def compare_listing(arguments, folder):
    count = arguments.listed
    run([arguments.bench, "generate", folder, count, count // 10, 2 * count, 1])
    log = folder / "version-2/log.100000001"
    apache = run([*TOOLKIT, log], subprocess.DEVNULL)[0]
    yield f"Listing one log of {count:,} transactions: zkTxnLogToolkit", f"{apache:.2f} s, {count / apache:,.0f} per second", ""
    for options in ([], ["--json"]):
        ours = median_seconds([arguments.viv, "inspect", "log", log, *options], arguments.runs)
        yield (f"The same with `{' '.join(['viv inspect log', *options])}`",
               f"{ours:.2f} s, {count / ours:,.0f} per second, {apache / ours:.0f} times as fast", "20 times")


def measure(arguments, folder):
    made = json.loads(run([arguments.bench, "generate", folder, arguments.transactions, arguments.znodes, arguments.snap_count,
                           arguments.keep_every])[2])
    os.sync()
    count, viv = made["transactions"], [arguments.viv, "inspect"]
    log_bytes, snapshot_bytes = (sum(file.stat().st_blocks * 512 for file in folder.glob(f"version-2/{kind}.*"))
                                 for kind in ("log", "snapshot"))
    yield ("Directory", f"{count:,} transactions in {log_bytes / MB:,.0f} MB of logs; {made['znodes']:,} znodes; "
           f"{len(zxids_of(folder, 'snapshot'))} snapshots of {snapshot_bytes / MB:,.0f} MB in total", "")

    screens = sorted(run([arguments.bench, "screen", folder]) for _ in range(arguments.runs))
    seconds, memory, text = screens[len(screens) // 2]
    screen = json.loads(text)
    speed = log_bytes / screen["index"] / MB
    yield "First screen (index, timeline and table)", f"{seconds:.2f} s; the index reads {speed:,.0f} MB/s", "3 s"
    yield "Peak memory of the first screen", f"{memory / MB:,.0f} MB, {memory / count:.1f} bytes per transaction", "32 bytes"
    seconds = median_seconds([*viv, "log", folder], arguments.runs)
    yield "`viv inspect log`, whole directory", f"{seconds:.2f} s, {screen['rows'] / seconds:,.0f} lines per second", ""

    zxids = hardest_zxids(folder, made["last"])
    _, memory, text = run([arguments.bench, "travel", folder, made["path"], *zxids])
    travel = json.loads(text)
    yield f"History of a znode with {travel['versions']:,} versions, in an open directory", f"{travel['history']:.2f} s", "1 s"
    yield "Filter by path, in an open directory", f"{travel['filter']:.2f} s", ""
    times = [tree["seconds"] for tree in travel["trees"]]
    exact = sum(tree["accuracy"] == "exact" for tree in travel["trees"])
    yield (f"Tree at a zxid, in an open directory ({len(times)} zxids, {exact} exact)",
           f"median {statistics.median(times):.2f} s, slowest {max(times):.2f} s", "3 s")

    seconds = median_seconds([*viv, "history", folder, made["path"], "--limit", 100], arguments.runs)
    yield "`viv inspect history`, with opening", f"{seconds:.2f} s", ""
    seconds, get_memory, _ = run([*viv, "get", folder, made["path"], "--at", zxids[times.index(max(times))]])
    yield "`viv inspect get` at the slowest zxid, with opening", f"{seconds:.2f} s", ""
    tree = run([arguments.bench, "tree", folder])[1]
    yield (f"Peak memory with a past tree (the tree alone needs {tree / MB:,.0f} MB)", f"{max(memory, get_memory) / MB:,.0f} MB",
           f"{(2 * tree + 32 * count) / MB:,.0f} MB")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--viv", default="build/package/bin/viv")
    parser.add_argument("--bench", default="build/package/bin/inspect_bench")
    parser.add_argument("--dir", default="build/bench", help="where to create the temporary files")
    parser.add_argument("--transactions", type=int, default=10_000_000)
    parser.add_argument("--znodes", type=int, default=1_000_000)
    parser.add_argument("--snap-count", type=int, default=100_000)
    parser.add_argument("--keep-every", type=int, default=10, help="write one snapshot in this many")
    parser.add_argument("--listed", type=int, default=1_000_000, help="the transactions in the log that zkTxnLogToolkit lists")
    parser.add_argument("--runs", type=int, default=3)
    arguments = parser.parse_args()
    os.makedirs(arguments.dir, exist_ok=True)
    print("| Measurement | Result | Target |\n|---|---|---|")
    for part in (measure, compare_listing):
        folder = pathlib.Path(tempfile.mkdtemp(prefix="history-", dir=arguments.dir))
        try:
            for row in part(arguments, folder):
                print("| " + " | ".join(row) + " |", flush=True)
        finally:
            shutil.rmtree(folder)


if __name__ == "__main__":
    main()
