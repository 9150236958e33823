#!/usr/bin/env python3
"""scale: `viv server run` with millions of znodes of 100 bytes, on the usual zoo.cfg.

    tests/bench/scale.py [--viv build/package/bin/viv] [--dir build/bench] [--restart-only [--beside OTHER_VIV]] [MILLIONS ...]

One server is filled, a million znodes below each parent; writes a snapshot while a session writes one value after the other;
is killed and started; and is emptied. Then a follower of three servers misses 100,000 transactions and comes back.
Ten million znodes need 3 GB of memory and some 11 GB of disk for a few minutes. Prints Markdown.
The writer's wait stands beside that of a bare program which writes and syncs as much, for as long, with no server.
With a --dir in memory, such as /dev/shm, the waits are the server's own, without the disk's.
With --restart-only, the filled server is only killed and restarted five times, in turn with the build that --beside names.
"""
import argparse
import contextlib
import os
import pathlib
import re
import shutil
import statistics
import subprocess
import tempfile
import time

from compare import ONE, Team, peers, run_json

MILLION, MISSED = 1_000_000, 100_000


@contextlib.contextmanager
def running(arguments, size):
    folder = pathlib.Path(arguments.dir).resolve() / "scale"
    team = Team("viv", folder, str(pathlib.Path(arguments.viv).resolve()), size)
    try:
        team.start()
        yield team
    finally:
        team.stop()
        shutil.rmtree(folder)


def shell(team, *words):
    subprocess.run([team.viv, "shell", "-server", team.connect(), *words], stdout=subprocess.DEVNULL, check=True)


def fill(team, server, parent, count):
    shell(team, "create", parent)
    run_json([team.viv, "bench", "nodes", "--server", f"127.0.0.1:{server.client_port}{parent}", "--count", str(count),
              "--keep", "--json"])


def keep_newest_snapshot(files):
    for old in sorted(files.glob("snapshot.*"), key=lambda file: int(file.suffix[1:], 16))[:-1]:
        old.unlink()


def longest_wait_over_a_snapshot(team, files):
    """Milliseconds. The writes themselves make snapshots due: the second that is finished has begun under them."""
    keep_newest_snapshot(files)
    os.sync()  # the disk's work for what came before is not to be measured
    before, longest = set(files.glob("snapshot.*")), 0
    while len(set(files.glob("snapshot.*")) - before) < 2:
        longest = max(longest, team.bench("write", 10, 0, (*ONE, "--keys", "1"))["rounds"][0]["longestMs"])
    return longest


def longest_wait_of_the_disk(folder, megabytes, seconds):
    """Milliseconds. Small records and, between the first of them, pieces of a megabyte: each is written and synced."""
    os.sync()
    piece, longest, end = os.urandom(2**20), 0, time.monotonic() + seconds
    with tempfile.TemporaryFile(dir=folder) as log, tempfile.TemporaryFile(dir=folder) as snapshot:
        while time.monotonic() < end:
            for file, data in ((log, piece[:200]), (snapshot, piece))[:2 if megabytes > 0 else 1]:
                begin = time.monotonic()
                os.write(file.fileno(), data)
                os.fdatasync(file.fileno())
                longest = max(longest, time.monotonic() - begin)
            megabytes -= 1
    return longest * 1000


def waits(team, files):
    begin = time.monotonic()
    ours = longest_wait_over_a_snapshot(team, files)
    seconds = time.monotonic() - begin
    megabytes = 2 * max(snapshot.stat().st_size for snapshot in files.glob("snapshot.*")) / 2**20
    return {"a writer's longest wait while snapshots are written": f"{ours:,.0f} ms",
            "the same of a bare program": f"{longest_wait_of_the_disk(team.servers[0].folder, megabytes, seconds):,.0f} ms"}


def fill_millions(team, files, millions):
    parents = [f"/p{number}" for number in range(millions)]
    for parent in parents:
        fill(team, team.servers[0], parent, MILLION)
        keep_newest_snapshot(files)
    return parents


def restart_times(team, files, programs, rounds=5):
    """Restarts each program in turn on the same files, and returns a table row for each."""
    times = {program: [] for program in programs}
    for program in programs * rounds:
        team.stop()
        for log in files.glob("log.*"):  # A server writes its logs with direct I/O, so they are not cached after a crash.
            with open(log, "rb") as file:
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        team.viv = str(pathlib.Path(program).resolve())
        times[program].append(team.start())
    return {f"restart of {program}": f"{statistics.median(each):.2f} s ({min(each):.2f} to {max(each):.2f})"
            for program, each in times.items()}


def restarts(team, millions, programs):
    files = team.servers[0].folder / "data/version-2"
    fill_millions(team, files, millions)
    longest_wait_over_a_snapshot(team, files)
    return restart_times(team, files, programs)


def alone(team, millions):
    server = team.servers[0]
    files = server.folder / "data/version-2"
    parents = fill_millions(team, files, millions)
    figures = {"memory": f"{server.resident():,.0f} MB",
               "logs on the disk": f"{sum(log.stat().st_blocks for log in files.glob('log.*')) / 2048:,.0f} MB",
               **waits(team, files)}
    server.kill()
    figures["ready again after kill -9"] = f"{team.start():.1f} s"
    peak = re.search(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{server.process.pid}/status").read_text())[1]
    figures["the most that this start needs"] = f"{int(peak) / 1024:,.0f} MB"
    for parent in parents:
        shell(team, "deleteall", parent)
        keep_newest_snapshot(files)
    longest_wait_over_a_snapshot(team, files)  # one that is under way holds what was deleted
    figures["memory after all of them were deleted"] = f"{server.resident():,.0f} MB"
    return figures


def catching_up(team, rounds=5):
    """Seconds from when it has read its own million znodes until it serves."""
    leader = team.leader()
    follower = next(server for server in team.servers if server is not leader)
    fill(team, leader, "/p", MILLION)
    for number in range(rounds):
        peers.wait_for("equal trees", lambda: len({peers.mntr(s.client_port)["zk_znode_count"] for s in team.servers}) == 1)
        follower.kill()
        fill(team, leader, f"/missed{number}", MISSED)
        follower.start(team.viv)
        peers.wait_for("its first word", lambda: peers.word(follower.client_port, "ruok"))
        begin = time.monotonic()
        team.wait()
        yield time.monotonic() - begin
        shell(team, "deleteall", f"/missed{number}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--viv", default="build/package/bin/viv")
    parser.add_argument("--dir", default="build/bench")
    parser.add_argument("--restart-only", action="store_true", help="measure only the restart time")
    parser.add_argument("--beside", metavar="OTHER_VIV", help="with --restart-only, also restart this build")
    parser.add_argument("millions", type=int, nargs="*", default=[1, 10])
    arguments = parser.parse_args()
    programs = [arguments.beside, arguments.viv] if arguments.beside else [arguments.viv]
    columns = []
    for millions in arguments.millions:
        with running(arguments, 1) as team:
            columns.append(restarts(team, millions, programs) if arguments.restart_only else alone(team, millions))
    print("| |" + "".join(f" {millions} million |" for millions in arguments.millions) + "\n|---|" + "---|" * len(columns))
    for row in columns[0]:
        print(f"| {row} |" + "".join(f" {column[row]} |" for column in columns), flush=True)
    if arguments.restart_only:
        return
    with running(arguments, 3) as team:
        times = list(catching_up(team))
    print(f"\nA follower with a million znodes that has missed {MISSED:,} transactions catches up in "
          f"{statistics.median(times):.1f} s ({min(times):.1f} to {max(times):.1f}).")


if __name__ == "__main__":
    main()
