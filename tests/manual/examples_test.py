#!/usr/bin/env python3
"""Runs the examples in the manual, the README and the protocol specification.

    examples_test.py SOURCE_DIR BIN_DIR [PAGE.md...]

All `sh` blocks of a page run in order in one `bash -e -o pipefail`, in an empty directory, with a temporary home
directory and BIN_DIR on PATH. The page must stop every process that it starts. HTML comments, which readers do not see,
change this. Each is on a line of its own, and all except `run` apply to the next code block:

    <!-- file: NAME -->       Writes the block, in any language, to the file NAME instead of running it.
    <!-- output -->           Requires that each line of the block was printed by the previous `sh` block or `run` comment.
    <!-- output: numbers vary -->
                              The same, but numbers such as times and session IDs may differ.
    <!-- tested by: PATH -->  Skips the block, because the test or script at PATH in the repository runs its commands.
    <!-- not run: REASON -->  Skips the block, for example because it needs Windows or another machine.
    <!-- run: COMMAND -->     Runs a command that the reader does not need, such as starting or stopping a server.
                              $SOURCE is the top of the repository.

Every other block must be marked as `text`, `json` or `ini`, which are never run. A translated page must contain the same
commands and files as the English page; only comments may differ.

The manual's pages then run a second time, as a reader would meet them: after the tutorial and after each other, in one home
directory, while the tutorial's lab is running. Each run of a page is limited to 60 seconds, or to $VIV_EXAMPLES_TIMEOUT.

The examples use port 2181, so they run in a private network if the system allows it. Otherwise the test refuses to run
while another program listens on one of the usual ports.
"""
import contextlib
import dataclasses
import fcntl
import os
import pathlib
import re
import shlex
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time

ITEM = re.compile(r"^ *<!-- (file|output|tested by|not run|run):? ?([^\n]*?) ?-->$"
                  r"|^( *)```(\w*)\n(.*?)^ *```$", re.M | re.S)
NUMBER = re.compile(r" *(?:0x[0-9a-f]+|\d+) *")  # Includes the spaces that align it.
ILLUSTRATIONS = ("text", "json", "ini")
USUAL_PORTS = (*range(2181, 2190), *range(2281, 2290), 7000, 8080)
PRIVATE = "VIV_EXAMPLES_PRIVATE_NETWORK"
TIMEOUT_SECONDS = float(os.environ.get("VIV_EXAMPLES_TIMEOUT", "60"))
EXIT_SECONDS = min(TIMEOUT_SECONDS, 5)
START_DEFAULT_LAB = "viv ensemble up --detach\n"


@dataclasses.dataclass
class Step:
    line: int
    kind: str  # The name of a comment above, "sh", or "invalid".
    argument: str
    text: str


def steps_of(page):
    text = page.read_text(encoding="utf-8")
    steps, kind, argument = [], None, ""
    for item in ITEM.finditer(text):
        line = text.count("\n", 0, item.start()) + 1
        if item[1] == "run":
            steps.append(Step(line, "run", "", item[2] + "\n"))
        elif item[1]:
            kind, argument = item[1], item[2]
        else:
            block = re.sub(rf"^{item[3]}", "", item[5], flags=re.M)
            if kind or item[4] not in ILLUSTRATIONS:
                steps.append(Step(line, kind or ("sh" if item[4] == "sh" else "invalid"), argument, block))
            kind, argument = None, ""
    return steps


def without_comments(step):
    lines = (re.sub(r"(^|\s)(#|//)( .*)?$", "", line).strip() for line in step.text.splitlines())
    return step.kind, step.argument if step.kind == "file" else "", [line for line in lines if line]


def markup_errors(source, steps):
    for step in steps:
        if step.kind == "invalid":
            yield f"line {step.line}: no test runs this block; see tests/manual/examples_test.py"
        elif step.kind == "tested by" and not (source / step.argument).is_file():
            yield f"line {step.line}: the file {step.argument} does not exist"
        elif step.kind == "not run" and not step.argument:
            yield f"line {step.line}: the reason is missing"


def translation_errors(page, steps):
    pattern = {"help": f"*/{page.name}", "protocol": f"{page.stem}.*.md"}.get(page.parent.name)
    for translated in page.parent.glob(pattern) if pattern else ():
        ours, theirs = [without_comments(step) for step in steps], steps_of(translated)
        if len(ours) != len(theirs):
            yield f"{translated.parent.name} has {len(theirs)} examples instead of {len(ours)}"
        else:
            yield from (f"{translated.parent.name}, line {step.line}: the example differs from the English one"
                        for wanted, step in zip(ours, theirs) if without_comments(step) != wanted)


def script_of(steps, logs):
    lines = []
    for step in steps:
        if step.kind == "file":
            name = shlex.quote(step.argument)
            lines.append(f'mkdir -p "$(dirname {name})"; printf %s {shlex.quote(step.text)} >{name}')
        elif step.kind in ("sh", "run"):
            lines.append(f"exec >{shlex.quote(str(logs / str(step.line)))} 2>&1\n{step.text}")
    return "trap 'echo \"failed with status $?: $BASH_COMMAND\"' ERR\n" + "\n".join(lines) + "\nwait\n"


def processes_in(home):
    """Returns the command lines of the processes that have this home directory, by process ID."""
    found = {}
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):  # The process has ended, or belongs to another user.
            if f"\0HOME={home}\0".encode() in b"\0" + (process / "environ").read_bytes():
                found[int(process.name)] = (process / "cmdline").read_text().replace("\0", " ")
    return found


def wait_for_exits(home, spared):
    """Gives processes time to exit. A stop command returns once the ports and files are released, just before the exit."""
    deadline = time.monotonic() + EXIT_SECONDS
    while processes_in(home).keys() - spared.keys() and time.monotonic() < deadline:
        time.sleep(0.01)


def kill_leftovers(home, spared=()):
    """Kills the processes that have this home directory, except the spared IDs, and returns their command lines."""
    leftovers = {process: command for process, command in processes_in(home).items() if process not in spared}
    for process in leftovers:
        with contextlib.suppress(ProcessLookupError):
            os.kill(process, signal.SIGKILL)
    return list(leftovers.values())


@contextlib.contextmanager
def temporary_home():
    with tempfile.TemporaryDirectory(prefix="viv-manual") as home:
        try:
            yield home
        finally:
            kill_leftovers(home)


def was_printed(line, printed, numbers_vary):
    if numbers_vary:
        line, printed = (NUMBER.sub(" 0 ", text) for text in (line, printed))
    return line.strip() in printed


def run_errors(source, programs, steps, home, leave_running=False):
    if not any(step.kind in ("sh", "run", "output") for step in steps):
        return []
    earlier = processes_in(home)
    with tempfile.TemporaryDirectory(prefix="viv-manual") as temporary:
        work, logs = tempfile.mkdtemp(dir=home), pathlib.Path(temporary)
        environment = {"HOME": home, "PATH": f"{programs}:{os.environ['PATH']}", "SOURCE": str(source),
                       "LANG": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen", "TMPDIR": home}
        try:
            status = subprocess.run(["bash", "-e", "-o", "pipefail", "-c", script_of(steps, logs)], cwd=work,
                                    env=environment, stdin=subprocess.DEVNULL, timeout=TIMEOUT_SECONDS).returncode
            failure = f"exit status {status}" if status else None
        except subprocess.TimeoutExpired:
            failure = "timeout"
        leftovers = []
        if not leave_running:
            wait_for_exits(home, earlier)
            leftovers = kill_leftovers(home, earlier)
        printed = {int(log.name): log.read_text(errors="replace") for log in logs.iterdir()}
    if failure:
        last = max(printed, default=1)
        return [f"line {last}: {failure}\n{printed.get(last, '')}"]
    errors = [f"this process was left running: {command}" for command in leftovers]
    previous = ""
    for step in steps:
        if step.kind in ("sh", "run"):
            previous = printed.get(step.line, "")
        elif step.kind == "output":
            errors += [f"line {step.line}: {line!r} is not in the output:\n{previous}"
                       for line in step.text.splitlines() if not was_printed(line, previous, step.argument == "numbers vary")]
    return errors


def errors_after_tutorial(source, programs, pages):
    tutorial = source / "resources/help/tutorial.md"
    with temporary_home() as home:
        steps = [*steps_of(tutorial), Step(0, "run", "", START_DEFAULT_LAB)]
        yield from (f"{tutorial.name}, {error}" for error in run_errors(source, programs, steps, home, leave_running=True))
        for page in pages:
            if page.parent == tutorial.parent and page != tutorial:
                yield from (f"{page.name} after the tutorial, {error}" for error in run_errors(source, programs, steps_of(page), home))


def enter_private_network():
    """Restarts this script in a network namespace. Without one, exits if an example could reach a real server."""
    if PRIVATE in os.environ:
        set_interface_flags, up_and_running = 0x8914, 0x41
        with socket.socket() as control:
            fcntl.ioctl(control, set_interface_flags, struct.pack("16sH22x", b"lo", up_and_running))
        return
    for unshare in ("unshare --net", "unshare --net --map-root-user"):
        if subprocess.run(f"{unshare} true", shell=True, capture_output=True).returncode == 0:
            os.execvpe("unshare", [*unshare.split(), sys.executable, *sys.argv], {**os.environ, PRIVATE: "1"})
    for port in USUAL_PORTS:
        try:
            socket.create_server(("127.0.0.1", port)).close()
        except OSError:
            sys.exit(f"The examples need port {port}, which is in use. Stop the program that uses it.")


def main():
    enter_private_network()
    source, programs = (pathlib.Path(argument).resolve() for argument in sys.argv[1:3])
    pages = [source / "README.md", source / "core/protocol/protocol.md", *sorted((source / "resources/help").glob("*.md"))]
    selected = [page for page in pages if page.name in sys.argv[3:] or len(sys.argv) == 3]
    failed, blocks = False, 0
    for page in selected:
        started, steps = time.monotonic(), steps_of(page)
        with temporary_home() as home:
            errors = [*markup_errors(source, steps), *translation_errors(page, steps), *run_errors(source, programs, steps, home)]
        count = sum(step.kind == "sh" for step in steps)
        skipped = sum(step.kind == "not run" for step in steps)
        print(f"{page.name}: {count} run, {skipped} not run, {time.monotonic() - started:.1f} s", flush=True)
        for error in errors:
            print(f"FAILED {page.name}, {error}")
        failed, blocks = failed or bool(errors), blocks + count
    if not selected or (len(sys.argv) == 3 and blocks == 0):
        sys.exit("No examples were found.")
    for error in errors_after_tutorial(source, programs, selected):
        print(f"FAILED {error}")
        failed = True
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
