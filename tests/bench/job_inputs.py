"""The inputs of tests/bench/jobs.py. Each one grows in one direction, and keeps its znodes below /data."""
import base64
import dataclasses
import datetime
import functools
import gzip
import hashlib
import json
import pathlib
import random
import re
import shutil
import struct
import sys
import zlib
from collections.abc import Callable, Iterable

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(SOURCE / "tests/applications"))

import maven  # noqa: E402

SERVER = "server start zoo.cfg"
LAB_UP = "ensemble up --detach"
IMPORT = "shell import --no-check --no-counters export.txt"


@dataclasses.dataclass(frozen=True)
class Input:
    name: str
    size: int  # The usual size.
    # Writes the files of the given size into the folder. Returns the steps that fill the server.
    write: Callable[[pathlib.Path, int, random.Random], list[str]]
    start: str = SERVER  # The steps that start the server before each job. The console connects to it, unless they are empty.
    needs_tools: bool = False  # True if it needs programs that the build does not provide.

    def generate(self, folder: pathlib.Path, port: int, size: int, choices: random.Random) -> str:
        """Writes the files, and returns the steps that complete the input."""
        (folder / "zoo.cfg").write_text(f"dataDir={folder}/data\nclientPort={port}\nclientPortAddress=127.0.0.1\nforceSync=no\n"
                                        f"maxClientCnxns=0\nadmin.enableServer=false\nadmin.serverPort={port + 1}\n"
                                        "4lw.commands.whitelist=*\n")
        steps = "; ".join(self.write(folder, size, choices))
        return f"{SERVER}; {steps}; server stop zoo.cfg" if self.start == SERVER else steps


def write_znodes(folder: pathlib.Path, znodes: Iterable[tuple[str, str]]) -> list[str]:
    with open(folder / "export.txt", "w") as file:
        file.write("vivarium-branch 4\nchroot /\n")
        for path, value in znodes:
            file.write(f"\n{path}\n" + "".join(f"  | {line}\n" for line in value.split("\n") if value))
    return [IMPORT, "shell create /target"]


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


def write_application(name: str, root: str, unit: str, folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    """Moves a recorded tree from `root` to /data. Each znode with `unit` in its path gets copies, until there are `size` znodes."""
    recorded = json.loads((SOURCE / f"tests/vectors/applications/{name}.json").read_text())["znodes"]
    znodes = [{key: value for key, value in znode.items() if key.startswith("data")} | {"path": "/data" + znode["path"][len(root):]}
              for znode in recorded if znode["path"].startswith(root)]

    originals = json.dumps([znode for znode in znodes if unit in znode["path"]])
    while len(znodes) < size:
        znodes += json.loads(originals.replace(unit, f"{unit}{choices.getrandbits(48):x}"))
    (folder / "export.txt").write_text(json.dumps({"vivariumBranch": 4, "chroot": "/", "znodes": znodes}))
    return [IMPORT, "shell create /target"]


def yaml_text(size: int, choices: random.Random) -> str:
    """Returns about 80 bytes in four lines for each unit of the size."""
    return "".join(f"service{number}:\n" + "".join(f"  {key}: {value}\n" for key, value in settings(choices).items())
                   for number in range(size))


def write_value(folder: pathlib.Path, value: str, other: str) -> list[str]:
    (folder / "value").write_text(value, "utf-8")
    (folder / "other").write_text(other, "utf-8")
    (folder / "steps").write_text("shell set /data -file other\n")
    return ["shell create /data -file value", "shell create /target -file other"]


def write_lines(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    text = yaml_text(size, choices)
    return write_value(folder, text, text.replace(".example", ".test"))


def write_line(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    text = json.dumps({f"t{number}": settings(choices) for number in range(size)})
    return write_value(folder, text, text.replace(".example", ".test"))


def write_plain_line(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    """The editor cannot indent this line. The file "other" differs in three places."""
    def name() -> str:
        return "".join(chr(0x4E00 + choices.randrange(3000)) for _ in range(8))

    entries = [f"name={name()}&" + "&".join(f"{key}={value}" for key, value in settings(choices).items()) for _ in range(size)]
    changed = [entry.replace(".example", ".test") if number % (size // 3 + 1) == size // 4 else entry
               for number, entry in enumerate(entries)]
    return write_value(folder, "&".join(entries), "&".join(changed))


def write_large_value(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    with open(folder / "zoo.cfg", "a") as config:
        config.write("jute.maxbuffer=50000000\n")
    text = json.dumps([settings(choices) for _ in range(size)]).replace("password", "checksum")  # So many secrets prevent edits.
    return write_value(folder, text, text[:-1] + ", 1]")


def write_image(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    def chunk(body: bytes) -> bytes:
        return struct.pack(">I", len(body) - 4) + body + struct.pack(">I", zlib.crc32(body))

    pixels = b"".join(b"\0" + choices.randbytes(900) for _ in range(size))
    chunks = b"IHDR" + struct.pack(">IIBBBBB", 900, size, 8, 0, 0, 0, 0), b"IDAT" + zlib.compress(pixels), b"IEND"
    (folder / "value").write_bytes(b"\x89PNG\r\n\x1a\n" + b"".join(map(chunk, chunks)))
    return ["shell create /data -file value"]


def write_java(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    string_array = b"\xac\xed\0\5ur\0\x13[Ljava.lang.String;\xad\xd2V\xe7\xe9\x1d{G\2\0\0xp" + struct.pack(">I", size)
    (folder / "value").write_bytes(string_array + b"".join(b"t\0\x0c%012x" % choices.getrandbits(48) for _ in range(size)))
    return ["shell create /data -file value"]


def write_admin_server(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    digest = base64.b64encode(hashlib.sha1(b"super:secret").digest()).decode()
    config = (folder / "zoo.cfg").read_text().replace("admin.enableServer=false", "admin.enableServer=true")
    (folder / "zoo.cfg").write_text(f"{config}DigestAuthenticationProvider.superDigest=super:{digest}\n")
    return write_tree(folder, size, choices)


def write_edits(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    edits = (f"go /data/file{number}\npress Alt+0\nfocus Value as text\npress Ctrl+End\ntype #\n" for number in range(size))
    (folder / "steps").write_text("".join(edits))
    return write_znodes(folder, [("/data", ""), *((f"/data/file{number}", yaml_text(200, choices)) for number in range(size))])


def write_connections(folder: pathlib.Path, size: int, _: random.Random) -> list[str]:
    port = (folder / "zoo.cfg").read_text().split("clientPort=")[1].split()[0]
    connections = [{"name": f"service-{number}", "group": f"Team {number // 20}", "hosts": f"127.0.0.1:{port}/service{number}"}
                   for number in range(size)]
    (folder / "connections.json").write_text(json.dumps({"format": "vivarium-connections", "version": 1, "connections": connections}))
    return []


def write_lab(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    options = "--client-port {port} --set maxClientCnxns=0 --set admin.enableServer=true --set admin.serverPort={port+10}"
    return [f"{LAB_UP} {options}", *write_tree(folder, size, choices), "ensemble down"]


def write_project(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    write_tree(folder, size, choices)
    (folder / "vivarium.yaml").write_text("import: [export.txt]\n")
    return []


def write_pytest(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    shutil.copytree(SOURCE / "app/pytest/pytest_vivarium", folder / "pytest_vivarium")
    (folder / "test_seed.py").write_text(f"""import subprocess
def test_failover(zookeeper):
    zookeeper.restart(zookeeper.leader())
    count = subprocess.check_output(["viv", "shell", "--lab", zookeeper.directory, "getAllChildrenNumber", "/data"])
    assert int(count) > {size}
""")
    return write_project(folder, size, choices)


def write_junit(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    jars = maven.resolve((SOURCE / "tests/bench/test_labs/pom.xml").read_text())
    sources = SOURCE / "tests/bench/test_labs/Starts.java", *(SOURCE / "app/junit/src/main").rglob("*.java")
    maven.run("javac", "-proc:none", "-cp", jars, "-d", folder, *sources)
    (folder / "java-options").write_text(f"-cp {jars}:. -Dparent=/data")
    return write_project(folder, size, choices)


def write_versions(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    text = yaml_text(1500, choices)
    for number in range(size):
        (folder / f"version{number}").write_text(f"revision: {number}\n{text}")
    (folder / "steps").write_text("".join(f"shell set /data -file version{number}\n" for number in range(1, size)))
    return ["shell create /data -file version0"]


def write_tabs(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    (folder / "steps").write_text("connect {server}\n" * size)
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


def write_recording(folder: pathlib.Path, size: int, _: random.Random) -> list[str]:
    header, *events, end = map(json.loads, (SOURCE / "tests/player/election.jsonl").read_text().splitlines())
    repeated = [event | {"ns": event["ns"] + number * end["ns"]} for number in range(size) for event in events]
    lines = [header, *repeated, end | {"ns": size * end["ns"]}]
    (folder / "recording.jsonl").write_text("".join(json.dumps(line) + "\n" for line in lines))
    return []


def write_lesson(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    steps = [{"title": "Start", "do": ["start all", "A: create /x"], "until": "all have committed /x"},
             *({"title": f"Write {number}", "do": f"A: set /x {choices.getrandbits(16)}"} for number in range(size))]
    (folder / "lesson.yaml").write_text(json.dumps({"title": "Many writes", "steps": steps}))
    return []


def write_exercise(folder: pathlib.Path, size: int, _: random.Random) -> list[str]:
    shutil.copy(SOURCE / "resources/lessons/18-stale-read.yaml", folder / "lesson.yaml")
    (folder / "steps").write_text("run exercise.wait\n" * size)
    return []


def write_oversized(folder: pathlib.Path, size: int, choices: random.Random) -> list[str]:
    """Each file exceeds a limit of resources/help/limits.md or formats.md."""
    with open(folder / "huge", "w") as sparse:
        sparse.truncate(8 << 30)
    (folder / "bomb.gz").write_bytes(gzip.compress(b"#" * (900 << 20), compresslevel=9))
    (folder / "deep" / "/".join("d" * 120)).mkdir(parents=True)

    (folder / "logs").mkdir()
    for number in range(10_001):
        (folder / f"logs/{number}.log").touch()

    write_connections(folder, 1001, choices)
    write_recording(folder, 800, choices)
    return ["shell create /data -file bomb.gz"]


def write_nothing(*_: object) -> list[str]:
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
TRACKABLE = Input("small tree", 4_000, write_tree)  # Ten times this size is still within the limit of tracking.
QUEUE = Input("queue", 5_000, write_queue)  # The children of one znode.
CHAIN = Input("deep", 50, write_chain)  # The levels of one path.
LINES = Input("lines", 1_200, write_lines)  # 90 kB of YAML. A quarter of the lines differ in the file "other".
LINE = Input("line", 950, write_line)  # 90 kB of JSON on one line.
PLAIN_LINE = Input("Chinese line", 1_100, write_plain_line)  # 90 kB on one line, with Chinese text.
VERSIONS = Input("versions", 10, write_versions)  # The versions of 120 kB of YAML.
LARGE_VALUE = Input("large value", 15_000, write_large_value)  # 1 MB of JSON on one line.
IMAGE = Input("image", 100, write_image)  # A PNG file of 90 kB.
JAVA = Input("Java", 6_000, write_java)  # A serialised array of 90 kB.
ADMIN_SERVER = Input("AdminServer", 10_000, write_admin_server)  # TREE on a server that offers snapshots.
TABS = Input("tabs", 3, write_tabs)
EDITS = Input("edits", 3, write_edits)  # Value tabs with unsaved edits of 15 kB of YAML.
CONNECTIONS = Input("connections", 50, write_connections, start="")
SCRIPT = Input("script", 500, write_script)  # Groups of four commands.
HISTORY = Input("history", 10_000, write_history)  # Each znode causes four transactions.
LOG = Input("log", 100, write_log, start="")  # The restarts and elections in a server's log.
APPLICATIONS = [Input(name, 10_000, functools.partial(write_application, name, root, unit)) for name, root, unit in (
    ("kafka", "/kafka", "orders"), ("solr", "/solr", "films"), ("dubbo", "/dubbo", "Greeter"), ("helix", "/shop", "orders"),
    ("clickhouse", "/clickhouse", "events"))]
KAFKA, DUBBO = APPLICATIONS[0], APPLICATIONS[2]
LAB = Input("lab", 10_000, write_lab, start="")  # A stopped lab of three servers with the znodes of TREE.
SESSIONS = Input("sessions", 100, lambda folder, _, choices: write_lab(folder, 100, choices),
                 start=f"{LAB_UP}; sh ulimit -n $(ulimit -Hn) && (library_bench sessions {{size}} {{server}} &) | head -1; prints done")
PROJECT = Input("seed", 10_000, write_project, start="")  # A vivarium.yaml that imports the znodes of TREE.
PYTEST = Input("pytest seed", 10_000, write_pytest, start="", needs_tools=True)
JUNIT = Input("JUnit seed", 10_000, write_junit, start="", needs_tools=True)
COUNT = Input("count", 200, write_nothing)  # An empty server. The job creates this many things.
RECORDING = Input("recording", 20, write_recording, start="")  # Elections of five servers, with 267 events each.
SHORT_RECORDING = Input("short recording", 1, write_recording, start="")
SIMULATION = Input("simulation", 2, write_nothing, start="")  # The seconds for which it has run.
LESSON = Input("lesson", 10, write_lesson, start="")  # Its steps.
EXERCISE = Input("exercise", 4, write_exercise, start="")  # The actions of an attempt.
OVERSIZED = Input("oversized", 1, write_oversized)
ATTEMPTS = [Input(name, 20, functools.partial(write_attempts, title, solution.split(", ")), start="")
            for name, title, solution in (
    ("partition", "Make a logged write disappear", "split 3, A: create /y 7, wait, heal all, wait"),
    ("move-the-leader", "Replace the leader without a crash", "split 4 5, wait, heal all, wait"),
    ("smallest-id-wins", "Make server 1 win among five", "crash 2, crash 3, A: set /x 8, crash 4, crash 5, start 2, start 3"))]

TREES, VALUES = [TREE, QUEUE, CHAIN], [LINES, LINE, PLAIN_LINE]
