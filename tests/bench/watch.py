#!/usr/bin/env python3
"""Measures the CPU time and the memory of one process that monitors many ensembles.

    cmake --build --preset package --target viv watch_bench
    tests/bench/watch.py [--bin build/package/bin] [--ensembles 20] [--servers 5] [--seconds 600]

The servers are `viv server run` processes that allow all four-letter words. The monitors use the default interval.
The script prints a Markdown table, and exits with 1 if the process used 2 % of a core or more, or if its memory grew
by more than 1 MB in the second half of the run. It requires Linux.
"""
import argparse
import contextlib
import os
import pathlib
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "interop"))
import peers  # noqa: E402

CPU_LIMIT_PERCENT, GROWTH_LIMIT_MB = 2, 1


def usage_of(process):
    """Returns the CPU seconds and the resident megabytes."""
    fields = pathlib.Path(f"/proc/{process.pid}/stat").read_text().rsplit(") ", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK"), int(fields[21]) * os.sysconf("SC_PAGE_SIZE") / 2**20


def progress_of(process):
    """Returns the number of reports and of serving members."""
    print(file=process.stdin, flush=True)
    return [int(number) for number in process.stdout.readline().split()]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin", type=pathlib.Path, default="build/package/bin")
    parser.add_argument("--ensembles", type=int, default=20)
    parser.add_argument("--servers", type=int, default=5)
    parser.add_argument("--seconds", type=int, default=600)
    arguments = parser.parse_args()
    peers.VIV = str(arguments.bin.resolve() / "viv")
    members = arguments.ensembles * arguments.servers
    with contextlib.ExitStack() as stack:
        ensembles = [stack.enter_context(peers.Ensemble(["vivarium"] * arguments.servers, tick_ms=2000))
                     for _ in range(arguments.ensembles)]
        for ensemble in ensembles:
            ensemble.start()
        process = stack.enter_context(subprocess.Popen(
            [arguments.bin / "watch_bench", *(ensemble.connect_string() for ensemble in ensembles)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        peers.wait_for("all members", lambda: progress_of(process)[1] == members)
        samples = [usage_of(process)]
        for _ in range(2):
            time.sleep(arguments.seconds / 2)  # This is the measured time.
            samples.append(usage_of(process))
        reports, serving = progress_of(process)
    percent = 100 * (samples[2][0] - samples[0][0]) / arguments.seconds
    memory = ", ".join(f"{megabytes:.1f}" for _, megabytes in samples)
    print("| Members serving | Reports | CPU | Memory at the start, middle and end |\n|---|---|---|---|")
    print(f"| {serving} of {members} | {reports} | {percent:.2f} % of a core | {memory} MB |")
    return int(serving != members or percent >= CPU_LIMIT_PERCENT or samples[2][1] - samples[1][1] > GROWTH_LIMIT_MB)


if __name__ == "__main__":
    sys.exit(main())
