"""Runs viv explain on the recorded logs of ten incidents, and on seeded fragments of them in many layouts.

staged_incidents.py recorded the logs. VIV_SEEDS sets the number of fragments of each incident.
"""
import bz2
import datetime
import gzip
import json
import lzma
import os
import pathlib
import random
import re
import shutil
import subprocess
import tempfile
import textwrap
import unittest
from seeds import seed_range

VIV = os.path.abspath(os.environ.get("VIV", "build/release/bin/viv"))
RECORDED = sorted((pathlib.Path(__file__).parent.parent / "vectors/logs").glob("*/*.log.gz"))
EXCERPTS = sorted((pathlib.Path(__file__).parent.parent / "vectors/log-excerpts").glob("*.log.gz"))
TIME = r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3})"
HEADER = re.compile(TIME + r" \[myid:\d*\] - (\w+) +\[(.*?):([\w$]+)@\d+\] - (.*)")

# For each incident: the cause that all logs must show, whether it lasts, and the other findings that are true of it.
STUCK = {"no-leader", "no-callback", "election-port-refused", "election-connection-closed", "election-undone"}
TRUTH = {
    "rolling-restart": ("leader-lost", False, set()),
    "leader-killed": ("leader-lost", False, set()),
    "leader-paused": ("leader-silent", False, {"quorum-lost", "process-paused", "follower-silent"}),
    "election-ports-blocked": ("election-port-unreachable", True, {"no-leader"}),
    "quorum-ports-blocked": ("quorum-port-unreachable", True, {"no-leader", "no-followers", "election-undone"}),
    "peer-name-unresolved": ("name-unresolved", True, {"no-leader"}),
    "own-name-loopback": ("listens-on-loopback", True, STUCK),
    "duplicate-myid": ("duplicate-id", True, STUCK),
    "server-lists-differ": ("server-lists-differ", True, STUCK | {"no-followers", "leader-lost"}),
    "disk-full": ("disk-full", True, {"fatal-error", "data-unreadable", "repeated-starts"}),
}
EXCERPT_TRUTH = {
    "killed-while-synchronising": ("sync-interrupted", True, {"no-leader", "repeated-starts"}),
    "rollback-fails": ("rollback-failed", True, {"fatal-error", "log-rolled-back", "sync-interrupted", "no-leader", "repeated-starts"}),
    "digest-mismatch": ("digest-mismatch", True, set()),
    "two-volumes-lost": ("epoch-reused", True, {"digest-mismatch", "log-rolled-back", "two-leaders"}),
    "restarted-twice": (None, False, set()),
}
HEALTHY = {"rolling-restart", "leader-paused", "restarted-twice"}  # All servers serve at the end, with the right data.
NEVER_SERVED = {"killed-while-synchronising": 1, "rollback-fails": 3, "peer-name-unresolved": 1, "own-name-loopback": 1}
# Servers start and stop in every incident, and a fragment may lack an exception. These are true as information.
HARMLESS = {"election-port-refused", "election-port-unreachable", "quorum-port-refused", "quorum-port-unreachable", "leader-lost",
            "no-callback", "election-connection-closed", "election-undone", "other-error", "sync-interrupted"}


def json_line(line):
    if not (parts := HEADER.match(line)):
        return line
    return json.dumps({"@timestamp": parts[1], "log.level": parts[2], "message": parts[5], "process.thread.name": parts[3]})


LAYOUTS = {
    "apache": lambda line: line,
    "logback": lambda line: re.sub(r"\[myid:\d+\]", "[myid:]", line),
    "debian": lambda line: re.sub(r" \[myid:\d*\]", "", line),
    "kafka": lambda line: HEADER.sub(r"[\1] \2 \5 (org.apache.zookeeper.server.\4)", line),
    "strimzi": lambda line: HEADER.sub(r"\1 \2 \5 (org.apache.zookeeper.server.\4) [\3]", line),
    "iso": lambda line: re.sub(r"^(\d{4}-\d\d-\d\d) ", r"\1T", line),
    "no times": lambda line: re.sub(TIME + " ", "", line),
    "messages only": lambda line: HEADER.sub(r"\5", line),
    "json": json_line,
}
CARRIERS = {
    "file": lambda line: line,
    "compose": lambda line: "\x1b[36mzoo_1  |\x1b[0m " + line,
    "journal": lambda line: "Mar  1 10:00:00 node java[812]: " + line,
    "kubectl": lambda line: "[pod/zk-0/server] 2026-03-01T10:00:00.123456789Z " + line,
    "desktop": lambda line: "2031-03-01 18:00:00 " + line,
    "docker": lambda line: line if line.startswith("{") else json.dumps({"log": line + "\n", "stream": "stdout"}),
    "quoted": lambda line: ">     " + line + "\r",
    "mail": lambda line: line if line.startswith("{") else textwrap.fill(line, 72, break_long_words=False, break_on_hyphens=False),
    "terminal": lambda line: line if line.startswith("{") else "\n".join(line[at:at + 80] for at in range(0, len(line), 80)),
}


def run(*arguments, data=b""):
    return subprocess.run([VIV, "explain", *map(str, arguments)], input=data, capture_output=True, timeout=120)


def explain(text):
    """Returns the explanation, or None if the text has no messages of a server."""
    ran = run("--json", "-", data=text.encode())
    if ran.returncode == 1 and b"No messages of a ZooKeeper server" in ran.stderr:
        return None
    result = json.loads(ran.stdout)
    has_problem = any(each["severity"] != "info" for each in result["findings"])
    assert ran.returncode == (4 if has_problem else 5 if result["assessment"]["omissions"] else 0), ran
    assert ran.returncode != 5 or result["assessment"]["omissions"][0]["message"].encode() in ran.stderr, ran
    return result


def has_problem(result):
    return result["assessment"]["outcome"] == "found"


def by_server(text):
    logs = {}
    for line in text.splitlines():
        logs.setdefault(int(line[2]), []).append(line[6:])
    return logs


def true_leaders(text):
    leaders = []
    for sid, lines in by_server(text).items():
        pattern = r"Have quorum of.*0x(\w+)0{8}|LEADING at zxid(?:(?!LOOKING at)[\s\S])*?serving clients in epoch (\d+)"
        leaders += [{"server": sid, "epoch": int(apache or ours)} for apache, ours in re.findall(pattern, "\n".join(lines))]
    return sorted(leaders, key=lambda each: each["epoch"])


def recorded(files=RECORDED):
    for file in files:
        yield file.parent.name, file.name.removesuffix(".log.gz"), gzip.decompress(file.read_bytes()).decode()


class IncidentChecks(unittest.TestCase):
    def assert_nothing_false(self, result, incident, text):
        cause, _, symptoms = (TRUTH | EXCERPT_TRUTH)[incident]
        for finding in result["findings"]:
            allowed = {cause} | symptoms | (HARMLESS if finding["severity"] == "info" else set())
            if "election-port-refused" in allowed and len(finding["lines"]) == 1:  # The fragment ends before the exception.
                allowed.add("election-port-unreachable")
            self.assertIn(finding["id"], allowed, finding)
            if cause == "leader-lost":
                self.assertEqual(finding["severity"], "info", finding)
            if finding["id"] in ("leader-lost", "leader-silent", "name-unresolved"):
                self.assertIn(finding["peer"], (3, None), finding)
        for leader in result["leaders"]:
            self.assertIn(leader, true_leaders(text))

    def assert_names_cause(self, incident, text):
        cause, lasts, _ = TRUTH[incident]
        result = explain(text)
        self.assert_nothing_false(result, incident, text)
        self.assertEqual(result["leaders"], true_leaders(text))
        self.assertEqual(len(result["servers"]), len(by_server(text)), result["servers"])
        self.assertEqual(has_problem(result), lasts, result["findings"])
        self.assertIn((cause, not lasts), [(each["id"], each["clearing"]) for each in result["findings"][:1 if lasts else None]])
        return result


class Recorded(IncidentChecks):
    def test_all_logs_show_the_cause(self):
        self.assertEqual(len(RECORDED), 4 * len(TRUTH))
        for release, incident, text in recorded():
            with self.subTest(release=release, incident=incident):
                self.assertNotIn("adjusted", str(self.assert_names_cause(incident, text)["missing"]))

    def test_the_events_have_each_start_and_no_other(self):
        for release, incident, text in recorded(RECORDED + EXCERPTS):
            with self.subTest(release=release, incident=incident):
                starts = re.findall(TIME + r".*(?:Reading configuration from|Starting the server, myid)", text)
                times = [datetime.datetime.fromisoformat(each).replace(tzinfo=datetime.timezone.utc) for each in starts]
                self.assertEqual([each["time"] for each in explain(text)["events"] if each["id"] == "started"],
                                 sorted(round(each.timestamp() * 1000) for each in times))

    def test_clocks_and_time_zones_may_differ(self):
        def shifted(match):
            offset = datetime.timedelta(seconds={"1": 0, "2": -8 * 3600, "3": 95}[match[1]])
            time = datetime.datetime.fromisoformat(match[2]) + offset
            return f"zk{match[1]} | " + time.isoformat(" ", "milliseconds").replace(".", ",")

        for release, incident, text in recorded():
            with self.subTest(release=release, incident=incident):
                if incident in ("rolling-restart", "leader-killed", "leader-paused"):
                    result = self.assert_names_cause(incident, re.sub(r"zk(\d) \| " + TIME, shifted, text))
                    for adjusted, true in zip(result["servers"], explain(text)["servers"]):
                        self.assertAlmostEqual(adjusted["to"], true["to"], delta=1000)

    def test_restarts_gaps_and_clock_steps_do_not_end_an_outage(self):
        def shifted(lines, offset):
            def move(match):
                return (datetime.datetime.fromisoformat(match[1]) + offset).isoformat(" ", "milliseconds").replace(".", ",")
            return [re.sub(TIME, move, line) for line in lines]

        for release, incident, text in recorded():
            for sid, lines in by_server(text).items() if TRUTH[incident][1] and incident != "disk-full" else ():
                before = explain("\n".join(lines))
                if not has_problem(before) or any(each["ended"] for each in before["outages"]):
                    continue

                length = datetime.timedelta(milliseconds=before["servers"][0]["to"] - before["servers"][0]["from"])
                for seed in seed_range(3):
                    generator = random.Random(f"{release} {incident} {sid} {seed}")
                    pause = generator.choice([1, 60, 3600, -10, -3600])
                    first, last = sorted(generator.sample(range(len(lines) + 1), 2))
                    first = generator.choice([0, first])
                    with self.subTest(release=release, incident=incident, sid=sid, seed=seed, pause=pause, first=first, last=last):
                        later = shifted(lines[first:last], length + datetime.timedelta(seconds=pause))
                        self.assertTrue(has_problem(explain("\n".join(lines + later))))

    def test_the_layout_does_not_change_the_causes(self):
        def causes(lines):
            result = explain("\n".join(lines))
            return result["leaders"], {(each["id"], each["peer"]) for each in result["findings"] if each["id"] == TRUTH[incident][0]}

        for release, incident, text in recorded():
            lines = by_server(text)[1]
            for seed in seed_range(4):
                choice = random.Random(f"{release} {incident} {seed}").choice
                layout, carrier = choice(list(LAYOUTS)), choice(list(CARRIERS))
                with self.subTest(release=release, incident=incident, seed=seed, layout=layout, carrier=carrier):
                    self.assertEqual(causes(CARRIERS[carrier](LAYOUTS[layout](line)) for line in lines), causes(lines))

    def test_a_log_of_warnings_shows_no_false_outage(self):
        for release, incident, text in recorded():
            if not TRUTH[incident][1] and release != "vivarium":
                with self.subTest(release=release, incident=incident):
                    result = explain(re.sub(r"(?m)^.* - INFO .*\n(zk\d \| \D.*\n)*", "", text))
                    self.assertNotIn("LOOKING", [each["state"] for each in result["servers"]])
                    self.assertNotIn("critical", [each["severity"] for each in result["findings"]])
                    self.assertIn("level INFO", str(result["missing"]))

    def test_a_fragment_states_nothing_false(self):
        for release, incident, text in recorded():
            for seed in seed_range(12):
                generator = random.Random(f"{release} {incident} {seed}")
                logs = list(by_server(text).items())
                sid, lines = logs[seed % len(logs)]
                layout, carrier = generator.choice(list(LAYOUTS)), generator.choice(list(CARRIERS))
                lines = "\n".join(CARRIERS[carrier](LAYOUTS[layout](line)) for line in lines).split("\n")
                first, last = sorted(generator.sample(range(len(lines) + 1), 2)) if seed >= len(logs) else (0, None)

                with self.subTest(release=release, incident=incident, seed=seed, layout=layout, carrier=carrier):
                    if result := explain("\n".join(lines[first:last])):
                        self.assert_nothing_false(result, incident, text)
                        self.assertIn([each["id"] for each in result["servers"]], ([2 if incident == "duplicate-myid" else sid], [None]))


def without_a_part(logs, generator):
    """Removes one server's log, or the start, the end or a range of it. Returns the rest and a description."""
    sid = generator.choice(list(logs))
    first, last = sorted(generator.sample(range(len(logs[sid]) + 1), 2))
    first, last = generator.choice([(0, len(logs[sid])), (0, last), (first, len(logs[sid])), (first, last), (first, last)])
    return logs | {sid: logs[sid][:first] + logs[sid][last:]}, (sid, first, last)


def splices_elections(lines, first, last):
    """Returns true if the missing range starts during an election. What remains can be the valid log of another history."""
    steps = re.findall(r"LOOKING(?: at|$)|Have quorum of|- broadcast|serving clients in", "\n".join(lines[:first]), re.M)
    return last < len(lines) and bool(steps) and steps[-1].startswith("LOOKING")


class WithheldEvidence(IncidentChecks):
    """A result never becomes false if evidence is missing."""

    def test_complete_logs_give_a_plain_assessment(self):
        for release, incident, text in recorded(RECORDED + EXCERPTS):
            with self.subTest(release=release, incident=incident):
                result = explain(text)
                self.assertNotIn("adjusted", str(result["missing"]))
                assessment = result["assessment"]
                if incident in HEALTHY:
                    self.assertEqual((assessment["outcome"], assessment["omissions"]), ("none-found", []))
                elif incident == "leader-killed":  # Apache's logs cannot distinguish that from a restart in progress.
                    self.assertEqual({each["id"] for each in assessment["omissions"]}, {"outdated-log"})
                    self.assertEqual({each["peer"] for each in result["events"] if each["id"] == "lost-peer"}, {3})
                else:
                    self.assertEqual(assessment["outcome"], "found")
                    self.assertEqual(result["findings"][0]["id"], (TRUTH | EXCERPT_TRUTH)[incident][0])

    def test_a_server_that_leaves_its_quorum_has_an_outage_until_it_serves(self):
        for release, incident, text in recorded(RECORDED + EXCERPTS):
            with self.subTest(release=release, incident=incident):
                result = explain(text)
                ends = {(each["id"], each["to"]) for each in result["servers"]}
                looking, serving = ({(each["server"], each["time"]) for each in result["events"] if each["id"] == kind}
                                    for kind in ("looking", "serving"))
                self.assertLessEqual(looking - ends, {(each["server"], each["from"]) for each in result["outages"]})
                self.assertLessEqual({(each["server"], each["to"]) for each in result["outages"] if each["ended"]}, serving)

    def test_a_missing_part_never_gives_a_false_result(self):
        for release, incident, text in recorded(RECORDED + EXCERPTS):
            for seed in seed_range(15):
                logs, (sid, first, last) = without_a_part(by_server(text), random.Random(f"{release} {incident} {seed}"))
                with self.subTest(release=release, incident=incident, seed=seed, sid=sid, first=first, last=last):
                    result = explain("".join(f"zk{each} | {line}\n" for each, lines in logs.items() for line in lines))
                    if result is None:
                        continue

                    if not logs[sid] and incident in HEALTHY:
                        self.assertIn("missing-log", [each["id"] for each in result["assessment"]["omissions"]])
                    self.assertNotIn("adjusted", str(result["missing"]))
                    recovered = [each["server"] for each in result["outages"] if each["ended"] and each["server"]]
                    self.assertNotIn(NEVER_SERVED.get(incident), recovered)

                    if not splices_elections(by_server(text)[sid], first, last):
                        has_leaders_logs = len(logs) > 1  # Only those logs prove who the leaders were.
                        self.assert_nothing_false(result if has_leaders_logs else result | {"leaders": []}, incident, text)


class FailedStarts(unittest.TestCase):
    """Explains the output of a real server that cannot start, by itself and after the log of a server that was killed."""

    MEMBERS = "".join(f"server.{sid}=127.0.0.1:{sid}001:{sid}002\n" for sid in (2, 3, 4))
    CONFIG = "dataDir=data\nclientPort=0\ninitLimit=10\nsyncLimit=5\n" + MEMBERS
    FAULTS = [("id-missing", {}),
              ("id-missing", {"data/myid": "two"}),
              ("id-not-listed", {"data/myid": "7"}),
              ("invalid-configuration", {"data/myid": "2", "zoo.cfg": CONFIG + "tickTime=x"}),
              ("invalid-configuration", {"zoo.cfg": "clientPort=0"}),
              ("data-unreadable", {"zoo.cfg": "dataDir=data\nclientPort=0\nsnapshot.trust.empty=true", "data/version-2/log.1": "x" * 99})]

    def failed_start(self, files, uses_file):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "data/version-2").mkdir(parents=True)
        for name, text in {"zoo.cfg": self.CONFIG, **files}.items():
            (folder / name).write_text(text)

        ran = subprocess.run([VIV, "server", "run", "zoo.cfg", *(["--log-file", "log"] if uses_file else [])], cwd=folder,
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120)
        self.assertEqual(ran.returncode, 1, ran.stdout)
        return (folder / "log").read_text() if uses_file else ran.stdout

    def test_each_failed_start_is_a_critical_finding(self):
        healthy = by_server(next(text for release, incident, text in recorded() if (release, incident) == ("vivarium", "leader-killed")))
        for seed in seed_range(8):
            generator = random.Random(seed)
            for cause, files in self.FAULTS:
                lines = generator.choice(list(healthy.values()))
                earlier = ["2020" + line[4:] for line in lines[:generator.randrange(len(lines)) if seed % 4 else 0]]
                text = "\n".join([*earlier, self.failed_start(files, generator.random() < 0.5)])

                result = explain(text)
                self.assertIsNotNone(result, text)
                self.assertIn((cause, "critical"), [(each["id"], each["severity"]) for each in result["findings"]], text)


class Inputs(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.text = next(text for release, incident, text in recorded() if (release, incident) == ("3.9.3", "rolling-restart"))

    def test_a_folder_with_rotated_compressed_and_copied_logs(self):
        for sid, lines in by_server(self.text).items():
            (self.folder / f"zk{sid}.log.1.gz").write_bytes(gzip.compress("\n".join(lines[:150]).encode()))
            (self.folder / f"zk{sid}.log").write_text("\n".join(lines[150:]), encoding="utf-16")
        (self.folder / "copy.out").write_text("\n".join(by_server(self.text)[2]))
        (self.folder / "gc.log").write_text("Pause Young 12M->3M\n")

        ran = run("--json", self.folder)
        result = json.loads(ran.stdout)
        self.assertEqual((ran.returncode, [each["id"] for each in result["servers"]]), (0, [1, 2, 3]))
        self.assertEqual(result["leaders"], true_leaders(self.text))
        self.assertIn("gc.log", result["missing"][0]["message"])

    def test_the_status_is_never_0_without_the_log_of_a_server(self):
        for seed in seed_range(2):
            generator = random.Random(seed)
            for release, incident, text in recorded():
                logs = list(by_server(text).values())
                if len(logs) == 1:
                    continue
                kept = generator.sample(logs, generator.randrange(1, len(logs)))
                with self.subTest(seed=seed, release=release, incident=incident):
                    self.assertNotEqual(run("-", data="\n".join(sum(kept, [])).encode()).returncode, 0)

    def test_concatenated_logs_are_separated(self):
        result = explain("\n".join(LAYOUTS["kafka"](line[6:]) for line in self.text.splitlines()))
        self.assertEqual(([each["id"] for each in result["servers"]], result["leaders"]), ([1, 2, 3], true_leaders(self.text)))

    def test_a_truncated_gzip_file_is_read_as_far_as_possible(self):
        data = gzip.compress(self.text.encode())
        for length in random.Random(1).sample(range(len(data) // 2, len(data)), 10):
            ran = run("-", data=data[:length])
            self.assertEqual(ran.returncode, 5)
            self.assertIn(b"The log standard input was not read completely", ran.stderr)

    def test_an_archive_must_be_unpacked(self):
        (self.folder / "zk.log").write_text(self.text)
        for kind in ("tar", "gztar", "zip"):
            ran = run(shutil.make_archive(self.folder / "logs", kind, self.folder, "zk.log"))
            self.assertEqual((ran.returncode, ran.stdout), (1, b""))
            self.assertIn(b"is an archive. Unpack it", ran.stderr)
        self.assertEqual(run(self.folder).stderr.count(b"is an archive"), 3)

    def test_all_members_of_a_gzip_file_are_read(self):
        data = self.text.encode()
        self.assertEqual(run("-", data=gzip.compress(data[:5000]) + gzip.compress(data[5000:])).stdout, run("-", data=data).stdout)

    def test_other_compressions_are_named(self):
        for program, data in (("xz", lzma.compress(b"log")), ("bzip2", bz2.compress(b"log")), ("zstd", b"\x28\xb5\x2f\xfd")):
            self.assertIn(f"compressed with {program}".encode(), run("-", data=data).stderr)

    def test_a_log_with_the_newest_line_first_is_refused(self):
        for release, incident, text in recorded():
            with self.subTest(release=release, incident=incident):
                ran = run("-", data="\n".join(reversed(text.splitlines())).encode())
                self.assertEqual((ran.returncode, ran.stdout), (1, b""))
                self.assertIn(b"newest line first", ran.stderr)

    def test_json_logs_keep_their_times(self):
        forms = [lambda time: {"@timestamp": time.strftime("%Y-%m-%dT%H:%M:%S.%f123Z")},
                 lambda time: {"timeMillis": round(time.timestamp() * 1000)},
                 lambda time: {"timestamp": time.timestamp()},
                 lambda time: {"instant": {"epochSecond": int(time.timestamp()), "nanoOfSecond": time.microsecond * 1000}}]

        def converted(line, form):
            if not (parts := re.match(TIME + r" \[myid:\d*\] - (\w+) +\[(.*?):([\w$]+)@\d+\] - ?(.*)", line)):
                return line
            time = datetime.datetime.fromisoformat(parts[1]).replace(tzinfo=datetime.timezone.utc)
            return json.dumps(form(time) | {"level": parts[2], "thread": parts[3], "message": parts[5]})

        lines = by_server(self.text)[1]
        for form in forms:
            self.assertEqual(explain("\n".join(converted(line, form) for line in lines))["outages"], explain("\n".join(lines))["outages"])

    def test_other_input_is_an_error(self):
        for data in (b"", b"2026-03-01 10:00:00,000 ERROR No space left on device\nLOOKING\n", random.Random(1).randbytes(100000)):
            ran = run("-", data=data)
            self.assertEqual((ran.returncode, ran.stdout), (1, b""))
            self.assertIn(b"No messages of a ZooKeeper server", ran.stderr)
        client = run("-", data=b"INFO Opening socket connection to server zk1")
        self.assertEqual(client.returncode, 5)
        self.assertIn(b"No log of a server was found", client.stderr)
        self.assertIn(b"Cannot read", run(self.folder / "absent").stderr)


if __name__ == "__main__":
    unittest.main()
