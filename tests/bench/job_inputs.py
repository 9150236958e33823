"""The inputs of tests/bench/jobs.py. Each one grows in one direction, and keeps its znodes below /data."""
import dataclasses
import datetime
import functools
import gzip
import json
import pathlib
import random
import re
from collections.abc import Callable, Iterable

SOURCE = pathlib.Path(__file__).resolve().parents[2]


@dataclasses.dataclass(frozen=True)
class Input:
    name: str
    size: int  # The usual size.
    # Writes the files of the given size into the folder. Returns the viv commands that fill a new server.
    write: Callable[[pathlib.Path, int, random.Random], list[str]]


def write_znodes(folder: pathlib.Path, znodes: Iterable[tuple[str, str]]) -> list[str]:
    with open(folder / "export.txt", "w") as file:
        file.write("vivarium-branch 4\nchroot /\n")
        for path, value in znodes:
            file.write(f"\n{path}\n" + "".join(f"  | {line}\n" for line in value.split("\n") if value))
    return ["shell import --no-check --no-counters export.txt", "shell create /target"]


def settings(choices: random.Random) -> dict[str, str | int]:
    return {"host": f"db{choices.randrange(1000)}.example", "port": choices.randrange(1024, 65536),
            "password": f"{choices.getrandbits(48):012x}"}


def write_tree(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    znodes = [("/data", "")]
    for number in range(size):
        if number % 100 == 0:
            znodes.append((f"/data/app{number // 100}", ""))
        znodes.append((f"/data/app{number // 100}/service{number}", json.dumps(settings(choices))))
    return write_znodes(folder, znodes)


def write_queue(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    entries = [(f"/data/qn-{number:010}", f"order={choices.getrandbits(32)}.example") for number in range(size)]
    return write_znodes(folder, [("/data", ""), *entries])


def write_chain(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    return write_znodes(folder, (("/data" + "/level" * depth, json.dumps(settings(choices))) for depth in range(size)))


def yaml_text(size: int, choices: random.Random) -> str:
    """Returns about 80 bytes in four lines for each unit of the size."""
    return "".join(f"service{number}:\n" + "".join(f"  {key}: {value}\n" for key, value in settings(choices).items())
                   for number in range(size))


def write_value(folder: pathlib.Path, value: str, other: str) -> list[str]:
    (folder / "value").write_text(value)
    (folder / "other").write_text(other)
    (folder / "steps").write_text("shell set /data -file other\n")
    return ["shell create /data -file value", "shell create /target -file other"]


def write_lines(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    text = yaml_text(size, choices)
    return write_value(folder, text, text.replace(".example", ".test"))


def write_line(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    text = json.dumps({f"t{number}": settings(choices) for number in range(size)})
    return write_value(folder, text, text.replace(".example", ".test"))


def write_versions(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    text = yaml_text(1500, choices)
    for number in range(size):
        (folder / f"version{number}").write_text(f"revision: {number}\n{text}")
    (folder / "steps").write_text("".join(f"shell set /data -file version{number}\n" for number in range(1, size)))
    return ["shell create /data -file version0"]


def write_tabs(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    (folder / "steps").write_text("connect\n" * size)
    return write_tree(folder, 100, choices)


def write_script(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    with open(folder / "script", "w") as script:
        for number in range(size):
            path = f"/data/job{number}"
            script.write(f"create {path} new\nset {path} {choices.getrandbits(32)}\nset /data {number}\ndelete {path}\n")
    return ["shell create /data"]


def write_history(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    return [*write_tree(folder, size, choices), "shell replace /data .example .test", "shell cp -r /data /old", "shell deleteall /old"]


def write_log(folder: pathlib.Path, size: int, _: random.Random) -> list[str]:
    recorded = gzip.decompress((SOURCE / "tests/vectors/logs/3.9.3/leader-paused.log.gz").read_bytes()).decode()
    parts = re.split(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d", "".join(re.findall(r"(?m)^zk1 \| (.*\n)", recorded)))
    with open(folder / "server.log", "w") as log:
        for minute in range(size):
            log.write(str(datetime.datetime(2026, 1, 1) + datetime.timedelta(minutes=minute)).join(parts))
    return []


def write_attempts(title: str, solution: list[str], folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    """Each attempt is a solution with up to six random actions or waits inserted."""
    (folder / "attempts").mkdir()
    for number in range(size):
        actions = list(solution)
        for _ in range(number % 7):
            actions.insert(choices.randrange(len(actions)), choices.choice([*solution, "wait"]))
        attempt = {"vivarium": "attempt", "version": 1, "exercise": title, "actions": actions}
        (folder / f"attempts/{number}.json").write_text(json.dumps(attempt))
    return []


TREE = Input("tree", 10_000, write_tree)  # Small JSON values with a password, 100 below each parent.
QUEUE = Input("queue", 5_000, write_queue)  # The children of one znode.
CHAIN = Input("deep", 50, write_chain)  # The levels of one path.
LINES = Input("lines", 1_200, write_lines)  # 90 kB of YAML. A quarter of the lines differ in the file "other".
LINE = Input("line", 950, write_line)  # 90 kB of JSON on one line.
VERSIONS = Input("versions", 10, write_versions)  # The versions of 120 kB of YAML.
TABS = Input("tabs", 3, write_tabs)
SCRIPT = Input("script", 500, write_script)  # Groups of four commands.
HISTORY = Input("history", 10_000, write_history)  # Each znode causes four transactions.
LOG = Input("log", 100, write_log)  # The restarts and elections in a server's log.
ATTEMPTS = [Input(name, 20, functools.partial(write_attempts, title, solution.split(", "))) for name, title, solution in (
    ("partition", "Make a logged write disappear", "split 3, A: create /y 7, wait, heal all, wait"),
    ("move-the-leader", "Replace the leader without a crash", "split 4 5, wait, heal all, wait"),
    ("smallest-id-wins", "Make server 1 win among five", "crash 2, crash 3, A: set /x 8, crash 4, crash 5, start 2, start 3"))]
