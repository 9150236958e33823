#!/usr/bin/env python3
"""Measures the jobs of tests/bench/job_table.py against their targets, and prints the worst rows first.

    tests/bench/jobs.py [--viv build/package/bin/viv] [--seed N] [--scale FACTOR] [--check] [PATTERN]

There are three tables:

  - Each job runs at its usual size and at ten times that size. If a step takes over a second, it runs again and is cancelled.
  - The rows "peers: ..." compare the shell with zkCli.sh and kazoo, including the start of each program.
  - The rows "limit: ..." give a program an input beyond a limit of the manual, under a memory cap.

PATTERN is a regular expression that selects rows by their names. Each run has a new local server. The jobs need job_bench and
library_bench next to viv, which the target `benchmarks` builds. Prints Markdown, and exits with status 1 if a job fails or
misses a target, or if the table does not account for a command. Freezes and growth are measured in CPU time, but the other
results need an idle machine. Requires Linux.
"""
import argparse
import contextlib
import dataclasses
import pathlib
import random
import re
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator

import job_table
from job import Job
from job_inputs import Input
from job_sandbox import PROGRESS_SECONDS, Cancellation, Cost, JobError, Sandbox, is_window_step
from job_table_window import TOUR

MAX_GROWTH = 15
MAX_FREEZES_MS = (50, 100)
MAX_STOP_SECONDS = 0.3
MIN_LEAD_OVER_PEERS = 2
MAX_REFUSAL_SECONDS = 1
MEMORY_CAP_MB = 1024  # This caps the allocated memory, which includes the unused stacks of threads.
MIN_CPU_SECONDS = 0.02  # A shorter time counts as this one, because its growth is mostly noise.
CHECK_SIZE = 3
LAB_PORTS = 20


@dataclasses.dataclass
class Row:
    cells: list[str]
    share_of_target: float  # The highest ratio of a result to its target. The row misses a target if that exceeds 1.

    def __str__(self) -> str:
        return f"| {' | '.join(self.cells)} | {'missed' if self.share_of_target > 1 else ''} |"


def total(costs: list[Cost]) -> Cost:
    """The result names the step with the longest freeze."""
    worst = max(costs, key=lambda cost: cost.freeze_ms)
    return Cost(worst.step, sum(cost.seconds for cost in costs), sum(cost.cpu_seconds for cost in costs),
                max(cost.megabytes for cost in costs), worst.freeze_ms)


def free_ports() -> int:
    """Returns the first of several free ports, below those that the system assigns."""
    while True:
        first = random.randrange(20_000, 30_000)
        with contextlib.suppress(OSError):
            for port in range(first, first + LAB_PORTS):
                socket.create_server(("127.0.0.1", port)).close()
            return first


@dataclasses.dataclass
class Bench:
    viv: pathlib.Path
    folder: pathlib.Path
    seed: int
    scale: float
    quiet_ms: int
    port: int = dataclasses.field(default_factory=free_ports)

    @contextlib.contextmanager
    def prepared(self, job: Job, source: Input, size: int) -> Iterator[Sandbox]:
        """Runs the job's setup on a copy of the input, which is generated only once."""
        original, folder = self.folder / f"{source.name}-{size}", self.folder / "job"
        shutil.rmtree(folder, ignore_errors=True)
        if not original.exists():
            folder.mkdir()
            with contextlib.closing(Sandbox(self.viv, folder, self.port, size, self.quiet_ms)) as sandbox:
                sandbox.run(source.generate(folder, self.port, size, random.Random(self.seed)))
            folder.rename(original)

        subprocess.run(["cp", "-a", original, folder], check=True)  # Unlike Python, cp keeps files sparse.
        with contextlib.closing(Sandbox(self.viv, folder, self.port, size, self.quiet_ms)) as sandbox:
            sandbox.run(source.start)
            if job in job_table.LIMITS:
                sandbox.prefix = f"ulimit -d {MEMORY_CAP_MB * 1024}\n"
            if job.uses_window:
                sandbox.run("connect {server}" if source.start else "wait 0")
            sandbox.run(job.setup)
            yield sandbox

    def measure(self, job: Job, source: Input, size: int) -> list[Cost]:
        with self.prepared(job, source, size) as sandbox:
            return sandbox.run(job.work, job.status)

    def cancel_longest_step(self, job: Job, source: Input, size: int, costs: list[Cost]) -> Cancellation | None:
        """Repeats the job up to the middle of its longest step. Returns None if no step takes over a second."""
        def can_cancel(step: str) -> bool:
            return is_window_step(step) == job.uses_window and not step.startswith(("sh ", "type ", "wait ", "expect ", "gone "))

        place = max(range(len(costs)), key=lambda at: costs[at].seconds * can_cancel(costs[at].step))
        longest = costs[place]
        if longest.seconds <= PROGRESS_SECONDS or not can_cancel(longest.step):
            return None

        with self.prepared(job, source, size) as sandbox:
            for cost in costs[:place]:
                sandbox.step(cost.step, job.status)
            return sandbox.cancel(longest.step, max(PROGRESS_SECONDS, longest.seconds / 2))

    def growth_row(self, job: Job, source: Input) -> Row:
        def pair(field: str, decimals: int) -> str:
            return ", ".join(f"{getattr(cost, field):.{decimals}f}" for cost in (usual, large))

        size = max(round(source.size * self.scale), 1)
        usual, steps = total(self.measure(job, source, size)), self.measure(job, source, 10 * size)
        large = total(steps)
        growth = large.cpu_seconds / max(usual.cpu_seconds, MIN_CPU_SECONDS)
        shares = [growth / MAX_GROWTH, large.megabytes / usual.megabytes / MAX_GROWTH,
                  usual.freeze_ms / MAX_FREEZES_MS[0], large.freeze_ms / MAX_FREEZES_MS[1]]

        stopping = ""
        if cancellation := self.cancel_longest_step(job, source, 10 * size, steps):
            stopping = f"{cancellation.seconds:.2f}" + ("" if cancellation.shows_progress else ", no progress")
            shares += [cancellation.seconds / MAX_STOP_SECONDS, 0 if cancellation.shows_progress else large.seconds / PROGRESS_SECONDS]

        freezes = f"{pair('freeze_ms', 0)} (`{large.step[:40]}`)" if job.uses_window else ""
        return Row([pair("seconds", 2), pair("cpu_seconds", 2), f"{growth:.1f}", pair("megabytes", 0), freezes, stopping], max(shares))

    def peer_row(self, job: Job, source: Input) -> Row:
        def seconds(work: str) -> float:
            variant, size = dataclasses.replace(job, work=work), max(round(source.size * self.scale), 1)
            return statistics.median(total(self.measure(variant, source, size)).seconds for _ in range(3))

        ours, theirs = seconds(job.work), [seconds(peer) if peer else None for peer in job.peers]
        lead = min(filter(None, theirs)) / ours
        return Row([f"{each:.3f}" if each else "" for each in (ours, *theirs)] + [f"{lead:.1f}"], MIN_LEAD_OVER_PEERS / lead)

    def limit_row(self, job: Job, source: Input) -> Row:
        cost = total(self.measure(job, source, source.size))
        return Row([f"{cost.seconds:.2f}", f"{cost.cpu_seconds:.2f}", f"{cost.megabytes:.0f}"], cost.seconds / MAX_REFUSAL_SECONDS)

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
            with self.prepared(TOUR, TOUR.inputs[0], CHECK_SIZE) as sandbox:
                for step in sandbox.split(TOUR.work):
                    found.update(sandbox.send(step, self.quiet_ms)["commands"])
        return found


TABLES: list[tuple[list[Job], Callable[[Bench, Job, Input], Row], list[str]]] = [
    (job_table.JOBS, Bench.growth_row,
     ["Time (s)", "CPU time (s)", "Its growth", "Peak memory (MB)", "Longest freeze (ms), and its step", "Time to cancel (s)"]),
    (job_table.PEERS, Bench.peer_row, ["viv (s)", "zkCli.sh (s)", "kazoo (s)", "Lead over the quicker one"]),
    (job_table.LIMITS, Bench.limit_row, ["Time (s)", "CPU time (s)", "Peak memory (MB)"])]


def sample(runs: list[tuple[Job, Input]]) -> list[tuple[Job, Input]]:
    """Returns the first command of each input and the first job of the window, without those that need other tools."""
    own = [(job, source) for job, source in runs if job in job_table.JOBS and not source.needs_tools]
    return list({job.uses_window or source: (job, source) for job, source in reversed(own)}.values())


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--viv", type=pathlib.Path, default="build/package/bin/viv")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--scale", type=float, default=1, help="multiply the usual sizes by this factor")
    parser.add_argument("--check", action="store_true", help="only run the selected jobs at a tiny size; without PATTERN, a sample")
    parser.add_argument("pattern", nargs="?", default="")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # This lets the sandbox stop its servers.

    has_window = arguments.viv.with_name("job_bench").exists()
    problems = [] if has_window or arguments.check else ["The window was not measured, because job_bench is missing."]
    has_missed = False
    with tempfile.TemporaryDirectory() as folder:
        bench = Bench(arguments.viv.resolve(), pathlib.Path(folder), arguments.seed, arguments.scale, 100 if arguments.check else 350)
        if not arguments.pattern:
            problems += [f"job_table.py lacks the command {name}." for name in sorted(bench.commands(has_window) - job_table.KNOWN)]

        for jobs, measure, headings in TABLES:
            runs = [(job, source) for job in jobs for source in job.inputs
                    if re.search(arguments.pattern, job.name(source)) and (has_window or not job.uses_window)]
            rows = []
            for job, source in sample(runs) if arguments.check and not arguments.pattern else runs:
                try:
                    if arguments.check:
                        bench.measure(job, source, source.size if job in job_table.LIMITS else CHECK_SIZE)
                        continue
                    row = measure(bench, job, source)
                    rows.append(Row([job.name(source), *row.cells], row.share_of_target))
                    print(rows[-1], file=sys.stderr)
                except JobError as error:
                    problems.append(f"{job.name(source)}: {error}")
                    print(problems[-1], file=sys.stderr)

            if rows:
                print(f"| Job (input) | {' | '.join(headings)} | Target |", "|---" * (len(headings) + 2) + "|",
                      *sorted(rows, key=lambda row: -row.share_of_target), "", sep="\n")
            has_missed |= any(row.share_of_target > 1 for row in rows)

    print(*problems, sep="\n")
    return int(bool(problems) or has_missed)


if __name__ == "__main__":
    sys.exit(main())
