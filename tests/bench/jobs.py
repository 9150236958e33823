#!/usr/bin/env python3
"""Runs each job of tests/bench/job_table.py at its usual size and at ten times that size, and prints the worst rows first.

    tests/bench/jobs.py [--viv build/package/bin/viv] [--seed N] [--check] [PATTERN]

PATTERN is a regular expression that selects rows by their names. Each run has a new local server. The jobs of the window need
job_bench next to viv, which the target `benchmarks` builds. Prints Markdown, and exits with status 1 if a job fails or misses
a target, or if the table does not account for a command. Requires Linux.
"""
import argparse
import contextlib
import dataclasses
import json
import os
import pathlib
import random
import re
import shlex
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from typing import Any

import job_table
from job_inputs import Input
from job_table import Job

MAX_GROWTH = 15
MAX_FREEZES_MS = (50, 100)
MIN_CPU_SECONDS = 0.02  # A shorter time counts as this one, because its growth is mostly noise.
CHECK_SIZE = 3

# A child inherits the peak memory of the process that starts it, so a small process has to start the measured one.
LAUNCHER = """import os, sys, time
start = time.monotonic()
_, status, usage = os.wait4(os.posix_spawn(sys.argv[1], sys.argv[1:], os.environ, file_actions=[
    (os.POSIX_SPAWN_OPEN, 1, "output", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)]), 0)
print(os.waitstatus_to_exitcode(status), time.monotonic() - start, usage.ru_utime + usage.ru_stime, usage.ru_maxrss)"""


class JobError(Exception):
    """A job did not do its work, so its time would be meaningless."""


@dataclasses.dataclass
class Cost:
    seconds: float = 0
    cpu_seconds: float = 0
    megabytes: float = 0
    freeze_ms: float = 0


@dataclasses.dataclass
class Row:
    name: str
    usual: Cost
    large: Cost

    def growth(self) -> float:
        return self.large.cpu_seconds / max(self.usual.cpu_seconds, MIN_CPU_SECONDS)

    def share_of_target(self) -> float:
        """Returns the highest ratio of a result to its target. The row misses a target if that exceeds 1."""
        return max(self.growth() / MAX_GROWTH, self.large.megabytes / self.usual.megabytes / MAX_GROWTH,
                   self.usual.freeze_ms / MAX_FREEZES_MS[0], self.large.freeze_ms / MAX_FREEZES_MS[1])

    def __str__(self) -> str:
        def pair(field: str, decimals: int) -> str:
            return ", ".join(f"{getattr(cost, field):.{decimals}f}" for cost in (self.usual, self.large))

        return (f"| {self.name} | {pair('seconds', 2)} | {pair('cpu_seconds', 2)} | {self.growth():.1f} | {pair('megabytes', 0)} | "
                f"{pair('freeze_ms', 0) if self.large.freeze_ms else ''} | {'missed' if self.share_of_target() > 1 else ''} |")


@dataclasses.dataclass
class Server:
    """A running server, and the folder in which a job runs."""
    viv: pathlib.Path
    folder: pathlib.Path
    port: int

    def environment(self) -> dict[str, str]:
        return {"PATH": os.environ["PATH"], "HOME": str(self.folder), "LANG": "C.UTF-8"}

    def run(self, line: str, status: int = 0) -> Cost:
        """Runs viv with these arguments, which may end with "< FILE"."""
        line, _, script = line.partition(" < ")
        words = shlex.split(re.sub(r"^shell\b", f"shell --server 127.0.0.1:{self.port}", line))
        words = [each for word in words for each in (sorted(map(str, self.folder.glob(word))) if "/*." in word else [word])]
        with open(self.folder / script if script else os.devnull) as commands:
            done = subprocess.run([sys.executable, "-S", "-c", LAUNCHER, self.viv, *words], cwd=self.folder, env=self.environment(),
                                  stdin=commands, capture_output=True, text=True, check=True)

        actual, seconds, cpu_seconds, kilobytes = map(float, done.stdout.split())
        if actual != status:
            raise JobError(f"viv {line} exited with status {actual:.0f}: {done.stderr[-300:]}")
        return Cost(seconds, cpu_seconds, kilobytes / 1024)


@contextlib.contextmanager
def running_server(viv: pathlib.Path, folder: pathlib.Path) -> Iterator[Server]:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        server = Server(viv, folder, probe.getsockname()[1])
    (folder / "zoo.cfg").write_text(f"dataDir={folder}/data\nclientPort={server.port}\nclientPortAddress=127.0.0.1\nforceSync=no\n"
                                    "maxClientCnxns=0\nadmin.enableServer=false\n4lw.commands.whitelist=*\n")

    with subprocess.Popen([viv, "server", "run", folder / "zoo.cfg"], env=server.environment(), stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as process:
        try:
            while process.poll() is None:
                with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", server.port)):
                    break
                time.sleep(0.005)
            yield server
        finally:
            process.terminate()


class Window:
    """The console, which job_bench operates. Its source file describes the steps."""

    def __init__(self, server: Server, quiet_ms: int) -> None:
        self.server = server
        self.process = subprocess.Popen([server.viv.with_name("job_bench"), "--quiet", str(quiet_ms)], cwd=server.folder, text=True,
                                        env=server.environment(), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                        stderr=subprocess.DEVNULL)

    def close(self) -> None:
        self.process.kill()
        self.process.communicate()

    def step(self, step: str) -> dict[str, Any]:
        assert self.process.stdin and self.process.stdout
        print(f"connect {self.server.port}" if step == "connect" else step, file=self.process.stdin, flush=True)
        result: dict[str, Any] = json.loads(self.process.stdout.readline() or "{}")
        if not result.get("ok"):
            raise JobError(f"The step '{step}' failed. The window shows: {result.get('texts')}")
        return result

    def run(self, steps: str) -> Cost:
        """Runs steps that are separated by semicolons. The step "replay" runs the input's lines of steps and viv commands."""
        cost = Cost()
        for step in filter(None, map(str.strip, steps.split(";"))):
            for each in (self.server.folder / "steps").read_text().splitlines() if step == "replay" else [step]:
                if each.startswith("shell "):
                    self.server.run(each)
                result = self.step("tick" if each.startswith("shell ") else each)
                cost.seconds += result["seconds"]
                cost.cpu_seconds += result["cpu"]
                cost.freeze_ms = max(cost.freeze_ms, result["freeze"])

        status = pathlib.Path(f"/proc/{self.process.pid}/status").read_text()
        cost.megabytes = int(status.split("VmHWM:")[1].split()[0]) / 1024
        return cost


@dataclasses.dataclass
class Bench:
    viv: pathlib.Path
    folder: pathlib.Path
    seed: int
    quiet_ms: int

    @contextlib.contextmanager
    def server_with(self, source: Input, size: int) -> Iterator[Server]:
        """Starts a server on a copy of the input, which is generated only once."""
        original, copy = self.folder / f"{source.name}-{size}", self.folder / "job"
        if not original.exists():
            original.mkdir()
            commands = source.write(original, size, random.Random(self.seed))
            with running_server(self.viv, original) as server:
                for command in commands:
                    server.run(command)

        shutil.rmtree(copy, ignore_errors=True)
        with running_server(self.viv, shutil.copytree(original, copy)) as server:
            yield server

    def measure(self, job: Job, source: Input, size: int) -> Cost:
        with self.server_with(source, size) as server:
            if not job.uses_window:
                for command in filter(None, job.setup.split("; ")):
                    server.run(command)
                return server.run(job.work, job.status)

            with contextlib.closing(Window(server, self.quiet_ms)) as window:
                window.run(f"connect; {job.setup}")
                return window.run(job.work)

    def commands(self, has_window: bool) -> set[str]:
        """Returns the commands that the help and the window's registry list."""
        def help_text(*words: str) -> str:
            return subprocess.run([self.viv, *words], capture_output=True, text=True, check=True).stdout

        def subcommands(*words: str) -> list[str]:
            sections = re.findall(r"(?m)^.*[Cc]ommands:\n((?:  .*\n)+)", help_text(*words, "--help"))
            return re.findall(r"(?m)^  (\S+)", "".join(sections))

        found = {f"shell {name}" for name in re.findall(r"(?m)^\t(\w+)", help_text("shell", "help"))}
        for name in subcommands():
            found |= {f"{name} {each}" for each in subcommands(name)} or {name}
        if has_window:
            with self.server_with(job_table.QUEUE, CHECK_SIZE) as server, contextlib.closing(Window(server, self.quiet_ms)) as window:
                for step in job_table.TOUR.split("; "):
                    found.update(window.step(step)["commands"])
        return found


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--viv", type=pathlib.Path, default="build/package/bin/viv")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--check", action="store_true", help="only check the table, and run a sample of it at a tiny size")
    parser.add_argument("pattern", nargs="?", default="")
    arguments = parser.parse_args()

    has_window = arguments.viv.with_name("job_bench").exists()
    runs = [(job, source) for job in job_table.JOBS for source in job.inputs
            if re.search(arguments.pattern, job.name(source)) and (has_window or not job.uses_window)]
    problems, rows = [], []
    with tempfile.TemporaryDirectory() as folder:
        bench = Bench(arguments.viv.resolve(), pathlib.Path(folder), arguments.seed, 50 if arguments.check else 350)
        if not arguments.pattern:
            problems += [f"job_table.py lacks the command {name}." for name in sorted(bench.commands(has_window) - job_table.KNOWN)]
        if arguments.check:  # The first job of each input and the first job of the window keep the check short.
            runs = list({job.uses_window or source: (job, source) for job, source in reversed(runs)}.values())

        for job, source in runs:
            try:
                if arguments.check:
                    bench.measure(job, source, CHECK_SIZE)
                    continue
                rows.append(Row(job.name(source), bench.measure(job, source, source.size), bench.measure(job, source, 10 * source.size)))
                print(rows[-1], file=sys.stderr)
            except JobError as error:
                problems.append(f"{job.name(source)}: {error}")

    if rows:
        print("| Job (input) | Time (s) | CPU time (s) | Its growth | Peak memory (MB) | Longest freeze (ms) | Target |")
        print("|---" * 7 + "|", *sorted(rows, key=Row.share_of_target, reverse=True), sep="\n")
        print(f"\nCommands that depend on a size, but have no row: {len(job_table.UNMEASURED)}.")
    if not has_window:
        print("The window was not measured, because job_bench is missing.")
    print(*problems, sep="\n")
    return int(bool(problems) or any(row.share_of_target() > 1 for row in rows))


if __name__ == "__main__":
    sys.exit(main())
