"""Runs and measures the steps of a job in a folder of its own. Requires Linux.

Steps are separated by "; ". In each one, {size} is the size of the input, and {server} and {port} are those of its server.
{port+N} is a free port for N below 20.

    ARGUMENTS        Runs viv, as in "shell ls /". The line may use the syntax of sh.
    sh LINE          Runs another program.
    prints PATTERN   Checks that the output of the previous command matches a regular expression.
    replay           Runs the lines of the input's file "steps".
    reopen           Starts the console again.

The steps that operate the window are described in tests/ui/bench/job_bench.cpp.
"""
import contextlib
import ctypes
import dataclasses
import json
import os
import pathlib
import pty
import re
import select
import signal
import subprocess
import sys
import time
from typing import Any

WINDOW_VERBS = {"connect", "go", "run", "click", "focus", "type", "paste", "press", "expect", "gone", "wait", "screenshot"}
PROGRESS_SECONDS = 1.0  # Work must not be silent for longer.
HANG_SECONDS = 300
PR_SET_CHILD_SUBREAPER = 36

# A child inherits the peak memory of the process that starts it, so a small process has to start the measured one.
LAUNCHER = """import os, sys, time
start = time.monotonic()
_, status, usage = os.wait4(os.posix_spawnp("sh", ["sh", "-c", "exec >output 2>&1\\n" + sys.argv[1]], os.environ), 0)
print(os.waitstatus_to_exitcode(status), time.monotonic() - start, usage.ru_utime + usage.ru_stime, usage.ru_maxrss)"""


class JobError(Exception):
    """A job did not do its work, so its time would be meaningless."""


@dataclasses.dataclass
class Cost:
    step: str
    seconds: float = 0
    cpu_seconds: float = 0
    megabytes: float = 0
    freeze_ms: float = 0


@dataclasses.dataclass
class Cancellation:
    shows_progress: bool
    seconds: float  # The time from the request until the work has stopped.


def is_window_step(step: str) -> bool:
    return step.partition(" ")[0] in WINDOW_VERBS


def children() -> list[int]:
    return [int(pid) for pid in pathlib.Path(f"/proc/self/task/{os.getpid()}/children").read_text().split()]


def cpu_seconds_of(pid: int) -> float:
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")


class Sandbox:
    """Servers that detach themselves become children of this process, so only one sandbox can be open at a time."""

    def __init__(self, viv: pathlib.Path, folder: pathlib.Path, port: int, size: int, quiet_ms: int) -> None:
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
        self.folder, self.port, self.size, self.quiet_ms = folder, port, size, quiet_ms
        self.environment = {"PATH": f"{viv.parent}:{os.environ['PATH']}", "HOME": str(folder), "LANG": "C.UTF-8", "TERM": "xterm"}
        self.prefix = ""  # A line of sh that precedes each program.
        self.window: subprocess.Popen[str] | None = None

    def close(self) -> None:
        self.close_window()
        while pids := children():
            for pid in pids:
                os.kill(pid, signal.SIGKILL)
                os.waitpid(pid, 0)

    def close_window(self) -> None:
        if self.window:
            self.window.kill()
            self.window.communicate()
        self.window = None

    def split(self, steps: str) -> list[str]:
        """Returns the single steps, with their placeholders filled in."""
        if "replay" in steps.split("; "):
            steps = steps.replace("replay", "; ".join((self.folder / "steps").read_text().splitlines()))
        steps = re.sub(r"(^|; )(shell|health|bench nodes)\b", r"\1\2 --server {server}", steps)
        steps = re.sub(r"\{port\+?(\d*)}", lambda match: str(self.port + int(match[1] or 0)), steps.replace("{server}", "127.0.0.1:{port}"))
        steps = steps.replace("{size}", str(self.size))
        return list(filter(None, steps.split("; ")))

    def run(self, steps: str, status: int = 0) -> list[Cost]:
        """Runs the steps, whose commands must exit with 0 or with this status."""
        return [self.step(step, status) for step in self.split(steps)]

    def step(self, step: str, status: int = 0) -> Cost:
        if is_window_step(step):
            return self.window_cost(step, [self.send(step, self.quiet_ms)])

        if step.startswith("prints "):
            if not re.search(step.removeprefix("prints "), self.output(), re.MULTILINE):
                raise JobError(f"The step '{step}' failed. The output ends with: {self.output()[-300:]}")
        elif step == "reopen":
            self.close_window()
        else:
            return self.command(step, status)
        return Cost(step)

    def output(self) -> str:
        return (self.folder / "output").read_text(errors="replace")

    def line_of(self, step: str) -> str:
        return self.prefix + (step.removeprefix("sh ") if step.startswith("sh ") else f"exec viv {step}")

    def command(self, step: str, status: int) -> Cost:
        """Returns the cost of the command with the CPU time of the servers, or the cost for the window if that is open."""
        before = sum(map(cpu_seconds_of, children()))
        with subprocess.Popen([sys.executable, "-S", "-c", LAUNCHER, self.line_of(step)], cwd=self.folder, env=self.environment,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as launcher:
            results = []
            while self.window and launcher.poll() is None:
                results.append(self.send("wait 100", 0))
            actual, seconds, cpu_seconds, kilobytes = map(float, launcher.communicate()[0].split())

        if actual not in (0, status):
            raise JobError(f"The step '{step}' exited with status {actual:.0f}: {self.output()[-300:]}")
        if results:
            return self.window_cost(step, results)
        return Cost(step, seconds, cpu_seconds + sum(map(cpu_seconds_of, children())) - before, kilobytes / 1024)

    def send(self, step: str, quiet_ms: int) -> dict[str, Any]:
        """Passes a step to job_bench, which is started on first use."""
        self.window = self.window or subprocess.Popen(["sh", "-c", self.line_of("sh exec job_bench")], cwd=self.folder, text=True,
                                                      env=self.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                                      stderr=subprocess.DEVNULL)
        assert self.window.stdin and self.window.stdout
        print(quiet_ms, step, file=self.window.stdin, flush=True)

        if not select.select([self.window.stdout], [], [], HANG_SECONDS)[0]:
            raise JobError(f"The step '{step}' did not end. It may have opened a dialog or a menu that has its own event loop.")
        result: dict[str, Any] = json.loads(self.window.stdout.readline() or "{}")
        if not result.get("ok"):
            raise JobError(f"The step '{step}' failed. The window shows: {result.get('texts')}")
        return result

    def window_cost(self, step: str, results: list[dict[str, Any]]) -> Cost:
        assert self.window
        kilobytes = int(pathlib.Path(f"/proc/{self.window.pid}/status").read_text().split("VmHWM:")[1].split()[0])
        return Cost(step, sum(each["seconds"] for each in results), sum(each["cpu"] for each in results), kilobytes / 1024,
                    max(each["freeze"] for each in results))

    def cancel(self, step: str, seconds: float) -> Cancellation | None:
        """Starts a step, and cancels it after this time. Returns None if it has ended before then."""
        return self.cancel_in_window(step, seconds) if is_window_step(step) else self.cancel_in_terminal(step, seconds)

    def cancel_in_terminal(self, step: str, seconds: float) -> Cancellation | None:
        pid, terminal = pty.fork()
        if pid == 0:
            signal.signal(signal.SIGINT, signal.SIG_DFL)  # A background job of sh ignores it.
            os.chdir(self.folder)
            os.execve("/bin/sh", ["sh", "-c", self.line_of(step)], self.environment)

        last_output = start = time.monotonic()

        def is_running_at(deadline: float) -> bool:
            nonlocal last_output
            while not os.waitid(os.P_PID, pid, os.WEXITED | os.WNOHANG | os.WNOWAIT):
                if time.monotonic() > deadline:
                    return True
                with contextlib.suppress(OSError):  # The terminal closes before the process ends.
                    if select.select([terminal], [], [], 0.005)[0] and os.read(terminal, 1 << 16):
                        last_output = time.monotonic()
            return False

        with open(terminal, "wb", buffering=0) as keyboard:
            if not is_running_at(start + seconds):
                return None

            requested = time.monotonic()
            shows_progress = requested - last_output < PROGRESS_SECONDS
            keyboard.write(b"\x03")
            is_running_at(requested + 60)
            return Cancellation(shows_progress, time.monotonic() - requested)

    def cancel_in_window(self, step: str, seconds: float) -> Cancellation | None:
        self.send(step, 0)
        earlier = self.send(f"wait {(seconds - PROGRESS_SECONDS) * 1000:.0f}", 0)["texts"]
        self.send(f"wait {PROGRESS_SECONDS * 1000 - 100:.0f}", 0)
        latest = self.send("wait 100", 0)

        texts, is_busy = latest["texts"], latest["cpu"] > 0.01
        has_bar = any(text.startswith("Progress bar") for text in texts)
        if not has_bar and not is_busy:
            return None

        button = next((text for text in texts if re.fullmatch("Cancel( .*)?|Stop", text)), None)
        stopping = self.send(f"click {button}" if button else "press Escape", self.quiet_ms)["seconds"]
        return Cancellation(has_bar or set(texts) != set(earlier), stopping)
