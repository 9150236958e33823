#!/usr/bin/env python3
"""Measures how much throughput a lab loses by recording its requests.

    recording.py VIV [--pairs 5] [--seconds 3]

It runs the same standalone server alternately as a lab and with viv server run, which records nothing. One server is the worst
case, because nothing else shares the cost. The data is in /dev/shm, so that the disk does not hide the cost for writes. The
script exits with 1 if a workload loses more than 5 %.
"""
import argparse
import contextlib
import json
import pathlib
import socket
import statistics
import subprocess
import sys
import tempfile
import time

TARGET_PERCENT = 5
WORKLOADS = "read", "mixed", "write"


def run(*command):
    return subprocess.run(command, capture_output=True, text=True, check=True, timeout=600).stdout


@contextlib.contextmanager
def as_lab(viv, lab):
    report = json.loads(run(viv, "ensemble", "up", "--servers", "1", "--client-port", "0", "--detach", "--json", "--dir", lab))
    try:
        yield report["connectString"]
    finally:
        run(viv, "ensemble", "down", "--dir", lab)


@contextlib.contextmanager
def as_server(viv, lab):
    with as_lab(viv, lab) as address:  # This only creates the configuration.
        host, port = address.split(":")

    with subprocess.Popen([viv, "server", "run", lab / "server1/zoo.cfg"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as server:
        try:
            while not is_listening(host, int(port)):
                if server.poll() is not None:
                    raise RuntimeError("viv server run has exited.")
                time.sleep(0.02)
            yield address
        finally:
            server.terminate()


def is_listening(host, port):
    with socket.socket() as probe:
        return probe.connect_ex((host, port)) == 0


def throughput(viv, start, workload, seconds):
    with tempfile.TemporaryDirectory(dir="/dev/shm") as folder, start(viv, pathlib.Path(folder, "lab")) as address:
        options = "--workload", workload, "--rounds", "1", "--seconds", str(seconds), "--warm-up", str(seconds / 4)
        return json.loads(run(viv, "bench", "--server", address, "--json", *options))["median"]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("viv", type=pathlib.Path)
    parser.add_argument("--pairs", type=int, default=5)
    parser.add_argument("--seconds", type=float, default=3)
    arguments = parser.parse_args()

    print("| Workload | `viv server` (requests/s) | Lab (requests/s) | Cost, median of the pairs | Range |\n|---|---|---|---|---|")
    worst = 0.0
    for workload in WORKLOADS:
        pairs = [[throughput(arguments.viv.resolve(), start, workload, arguments.seconds) for start in (as_server, as_lab)]
                 for _ in range(arguments.pairs)]
        costs = [100 * (1 - lab / server) for server, lab in pairs]
        server, lab = (statistics.median(column) for column in zip(*pairs, strict=True))
        worst = max(worst, statistics.median(costs))
        print(f"| {workload} | {server:,.0f} | {lab:,.0f} | {statistics.median(costs):.1f} % | {min(costs):.1f} to {max(costs):.1f} % |")
    return 0 if worst <= TARGET_PERCENT else 1


if __name__ == "__main__":
    sys.exit(main())
