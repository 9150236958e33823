"""The verdicts of `viv inspect check` match what real servers do, and they start on its repaired copies.

The directories come from a real Apache ensemble that was killed. One JVM loads all damaged copies with Apache's own
code, and a whole Apache server starts on a few. VIV_SEEDS sets the number of randomly damaged directories."""
import json
import os
import pathlib
import random
import shutil
import struct
import subprocess
import tempfile
import unittest
import zlib

from kazoo.client import KazooClient

import peers
from seeds import seed_range

# The verdict that applies from each release on.
VERDICTS = {(3, 4): "3.4", (3, 5): "3.8", (3, 8, 8): "3.8.8", (3, 9): "3.8", (3, 9, 3): "3.9.3", (3, 9, 4): "3.9.4", (3, 9, 7): "3.9.7"}
APACHE = "apache-" + VERDICTS[max(release for release in VERDICTS if release <= peers.APACHE)]
MODES = ("standalone", "member")
DAMAGED_ZNODES = 100
BLOCK = 4096


def inspect(*words):
    return subprocess.run([peers.VIV, "inspect", *map(str, words)], capture_output=True, text=True, timeout=120)


def zxid_of(path):
    return int(path.name.split(".")[1], 16)


def records(log):
    """Returns the offset and the transaction of each record."""
    data, offset, found = log.read_bytes(), 16, []
    while offset + 12 <= len(data) and (length := struct.unpack_from(">i", data, offset + 8)[0]) > 0:
        found.append((offset, data[offset + 12:offset + 12 + length]))
        offset += length + 13
    return found


def overwrite(path, offset, data):
    with open(path, "r+b") as file:
        file.seek(offset)
        file.write(data)


def flip(path, offset):
    overwrite(path, offset, bytes([path.read_bytes()[offset] ^ 0x55]))


class Directory:
    """A copy of a member's dataDir, and ways to damage it."""

    def __init__(self, original, path):
        self.path = self.log_dir = pathlib.Path(shutil.copytree(original, path))
        self.files = path / "version-2"
        self.logs = sorted(self.files.glob("log.*"), key=zxid_of)
        self.snapshots = sorted(self.files.glob("snapshot.*"), key=zxid_of)
        self.log = self.logs[-1]
        self.records = records(self.log)
        self.middle = self.records[-3][0]
        self.end = self.records[-1][0] + len(self.records[-1][1]) + 13
        self.last = struct.unpack_from(">q", self.records[-1][1], 12)[0]

    def write(self, name, data):
        (self.files / name).write_bytes(data)

    def new_log(self, data):
        self.write(f"log.{self.last + 1:x}", data)

    def remove(self, paths):
        for path in paths:
            path.unlink()

    def append(self, kind, body):
        txn = struct.pack(">qiqqi", 1, 1, self.last + 1, 0, kind) + body
        overwrite(self.log, self.end, struct.pack(">qi", zlib.adler32(txn), len(txn)) + txn + b"B")

    def append_value(self, size):
        self.append(5, struct.pack(">i4si", 4, b"/app", size) + b"x" * size + struct.pack(">i", 1))

    def append_misplaced_quota(self):
        path, acl = b"/zookeeper/quota/zookeeper_limits", struct.pack(">iii5si6s", 1, 31, 5, b"world", 6, b"anyone")
        self.append(1, struct.pack(f">i{len(path)}si", len(path), path, 0) + acl + struct.pack(">?i", False, 1))

    def cut_out_record(self):
        data = self.log.read_bytes()
        self.log.write_bytes(data[:self.middle] + data[self.records[-2][0]:])

    def separate_logs(self, left_behind):
        self.log_dir = self.path / "logs"
        (self.log_dir / "version-2").mkdir(parents=True)
        for log in self.logs[left_behind:]:
            log.rename(self.log_dir / "version-2" / log.name)

    def damage_randomly(self, seed):
        chance = random.Random(seed)
        for _ in range(1 + seed % 2):
            path = chance.choice(self.logs[-2:] * 2 + self.snapshots[-2:])
            if not path.exists():
                continue
            size = min(len(path.read_bytes().rstrip(b"\0")), path.stat().st_size - 1)
            offset = chance.randrange(size) if size > 0 else 0
            kind = chance.randrange(5)
            if kind == 0 or size <= 0:
                path.unlink()
            elif kind == 1:
                os.truncate(path, offset)
            elif kind == 2:
                overwrite(path, offset, bytes(chance.randrange(1, 600)))
            else:
                flip(path, offset)

    def check(self, *options):
        logs = ["--log-dir", self.log_dir] if self.log_dir != self.path else []
        return inspect("check", self.path, "--json", *logs, *options)


# Each case has the damage and the expected exit status of the check.
CASES = {
    "killed": (lambda d: None, 0),
    "torn tail": (lambda d: overwrite(d.log, d.end, struct.pack(">qi", 7, 90) + b"torn"), 0),
    "unfinished snapshot": (lambda d: os.truncate(d.snapshots[-1], 200), 0),
    "header only": (lambda d: d.new_log(d.log.read_bytes()[:16]), 0),
    "separate logs": (lambda d: d.separate_logs(0), 0),
    "no epoch files": (lambda d: d.remove(d.files.glob("*Epoch")), 0),
    "epoch in temporary file": (lambda d: ((d.files / "currentEpoch").rename(d.files / "currentEpoch.tmp"),
                                           d.write("currentEpoch", b"0")), 0 if peers.APACHE >= (3, 6) else 4),
    "empty last log": (lambda d: d.new_log(b""), 4),
    "partial header": (lambda d: d.new_log(b"ZKLG\0\0"), 4),
    "zeroed log": (lambda d: d.new_log(bytes(4096)), 4),
    "wrong magic": (lambda d: flip(d.log, 1), 4),
    "checksum": (lambda d: flip(d.log, d.middle + 50), 4),
    "checksum of the last record": (lambda d: flip(d.log, d.end - 5), 4),
    "checksum in an old log": (lambda d: flip(d.logs[0], 60), 4),
    "huge length": (lambda d: overwrite(d.log, d.middle + 8, b"\x7f"), 4),
    "negative length": (lambda d: overwrite(d.log, d.middle + 8, b"\xff" * 4), 4),
    "garbage at the end": (lambda d: overwrite(d.log, d.end, b"GET / HTTP/1.1\r\n"), 4),
    "end marker": (lambda d: flip(d.log, d.records[-2][0] - 1), 4),
    "hole": (lambda d: overwrite(d.log, d.middle, bytes(20)), 4),
    "gap": (lambda d: d.cut_out_record(), 4),
    "unknown type": (lambda d: d.append(77, b""), 4),
    "check outside a multi": (lambda d: d.append(13, struct.pack(">i4si", 4, b"/app", 0)), 4),
    "large value": (lambda d: d.append_value(1_500_000), 4),
    "oversized value": (lambda d: d.append_value(2_200_000), 4),
    "misplaced quota": (lambda d: d.append_misplaced_quota(), 4),
    "corrupt snapshot": (lambda d: flip(d.snapshots[-1], 300), 4),
    "all snapshots corrupt": (lambda d: [flip(each, 100) for each in d.snapshots], 4),
    "no snapshot": (lambda d: d.remove(d.snapshots), 4),
    "no snapshot and purged logs": (lambda d: d.remove(d.snapshots + d.logs[:1]), 4),
    "truncated snapshots and no logs": (lambda d: ([os.truncate(each, 50) for each in d.snapshots], d.remove(d.logs)), 4),
    "old current epoch": (lambda d: d.write("currentEpoch", b"0"), 4),
    "old epochs": (lambda d: (d.write("currentEpoch", b"0"), d.write("acceptedEpoch", b"0")), 4),
    "old accepted epoch": (lambda d: d.write("acceptedEpoch", b"0"), 4),
    "empty epoch file": (lambda d: d.write("currentEpoch", b""), 4),
    "space after the epoch": (lambda d: d.write("acceptedEpoch", b"99 \n"), 4),
    "misplaced log": (lambda d: d.separate_logs(1), 4),
}
BEYOND_REPAIR = {"no snapshot and purged logs", "truncated snapshots and no logs", "misplaced log"}
# A repair keeps this data, so the finding has another remedy.
KEPT_BY_REPAIR = {"misplaced quota", "large value"} if APACHE == "apache-3.4" else {"misplaced quota"}


def connect(server):
    client = KazooClient(server.address, timeout=30)
    client.start(120)
    return client


class Check(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory(prefix="vivarium-check-")
        cls.addClassCleanup(folder.cleanup)
        cls.folder = pathlib.Path(folder.name)
        partner = "vivarium" if peers.APACHE >= (3, 8) else "apache"
        cls.ensemble = peers.Ensemble(["apache", partner], tick_ms=200, init_limit=100, sync_limit=100,
                                      extra="preAllocSize=8\nsnapCount=40\nforceSync=no\n")
        cls.addClassCleanup(cls.ensemble.__exit__, None)
        cls.ensemble.start()
        cls.original = cls.ensemble[1].data
        client = connect(cls.ensemble[1])
        client.create("/app")
        for index in range(70):
            client.create(f"/app/n{index}", b"value", ephemeral=index % 9 == 0)

        def settled():
            """Writes until the newest snapshot is complete and the last log has enough records to damage."""
            client.set("/app/n1", b"changed")
            files = cls.original / "version-2"
            log, snapshot = (max(files.glob(f"{kind}.*"), key=zxid_of) for kind in ("log", "snapshot"))
            return (len(records(log)) >= 8 and zxid_of(log) - 3 <= zxid_of(snapshot) <= zxid_of(log) + 2
                    and snapshot.read_bytes().endswith(b"\0\0\0\1/"))
        peers.wait_for("a snapshot and a log after it", settled)
        cls.while_running = [inspect("check", server.data) for server in cls.ensemble.servers]
        for server in cls.ensemble.servers:
            server.kill()
        client.stop()
        client.close()

    def damaged(self, name, damage):
        directory = Directory(self.original, pathlib.Path(tempfile.mkdtemp(dir=self.folder)) / name.replace(" ", "-"))
        damage(directory)
        return directory

    def scratch_copy(self, data_dir, log_dir):
        """Returns a copy of both directories, on which a server may start."""
        copy = pathlib.Path(shutil.copytree(data_dir, pathlib.Path(tempfile.mkdtemp(dir=self.folder)) / "data"))
        return copy, copy / log_dir.relative_to(data_dir)

    def load_with_apache(self, directories):
        """Returns the outcome of each (mode, dataDir, dataLogDir)."""
        listing = self.folder / "list"
        listing.write_text("".join("\t".join(map(str, (mode, *self.scratch_copy(*paths)))) + "\n" for mode, *paths in directories))
        done = subprocess.run([*peers.JAVA, "-Xmx256m", "-cp", f"{peers.JAVA_CLASSPATH}:/usr/share/java/bsh.jar",
                               "-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "-Dzookeeper.admin.enableServer=false",
                               "bsh.Interpreter", pathlib.Path(__file__).with_name("inspect_check.bsh"), listing],
                              capture_output=True, text=True, timeout=500)
        lines = done.stdout.splitlines()
        self.assertEqual(len(lines), len(directories), done.stdout + done.stderr)
        return lines

    def starts(self, kind, mode, data_dir, log_dir, then=None):
        """Returns true if a whole server starts. A member counts as started when it looks for a leader."""
        with peers.Ensemble([kind] * (1 if mode == "standalone" else 3)) as ensemble:
            server = ensemble.servers[0]
            data, logs = self.scratch_copy(data_dir, log_dir)
            server.config.write_text(server.config.read_text() + f"dataDir={data}\ndataLogDir={logs}\nforceSync=no\n")
            server.start()

            def decided():
                if server.process.poll() is not None:
                    return "failed"
                return "started" if ("LOOKING" in server.log_text() if mode == "member" else server.mode()) else None
            started = peers.wait_for("the server to start or exit", decided) == "started"
            if started and then:
                then(server)
            return started

    def assert_verdict(self, report, mode, outcome):
        verdicts = {each["server"]: each for each in report["verdicts"] if each["mode"] == mode}
        verdicts.setdefault("apache-3.4", verdicts["apache-3.8"])  # Without logs, there is no separate verdict.
        verdict = verdicts[APACHE]
        self.assertEqual(verdict["outcome"] == "fails", outcome.startswith("failed"), f"{outcome}\n{json.dumps(report, indent=1)}")
        if verdict["outcome"] == "starts":
            self.assertEqual(outcome, f"started {report['recoverableZxid']}")
        if verdict["outcome"] == "fails":
            errors = [each["apacheError"] for each in report["findings"] if each["severity"] == "error"]
            self.assertTrue(any(error in outcome for error in errors if error) or not any(errors), (outcome, errors))

    def test_the_directories_of_running_servers_are_sound(self):
        for done in self.while_running:
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_the_verdicts_match_apache_and_it_loads_the_repaired_copies(self):
        cases = {**CASES, **{f"random {seed}": (lambda d, seed=seed: d.damage_randomly(seed), None) for seed in seed_range(25)}}
        loads, expectations = [], []
        for name, (damage, status) in cases.items():
            directory = self.damaged(name, damage)
            before = {path: (path.read_bytes(), path.stat().st_mtime_ns) for path in directory.path.rglob("*") if path.is_file()}
            done = directory.check()
            copy = directory.path.with_name("repaired")
            repair = directory.check("--repair-into", copy, "--incomplete")
            with self.subTest(name):
                self.assertIn(done.returncode, (0, 4, 5) if status is None else (status,), done.stdout + done.stderr)
                self.assertEqual(before, {path: (path.read_bytes(), path.stat().st_mtime_ns)
                                          for path in directory.path.rglob("*") if path.is_file()})
                self.assertEqual(repair.returncode, 1 if name in BEYOND_REPAIR else 0, repair.stderr)
                self.assertEqual(copy.exists(), repair.returncode == 0)
            for mode in MODES if status is not None else MODES[1:]:
                loads.append((mode, directory.path, directory.log_dir))
                expectations.append((name, mode, json.loads(done.stdout)))
            if repair.returncode == 0 and name not in KEPT_BY_REPAIR:
                loads.append(("member", copy, copy))
                expectations.append((name, "repaired", json.loads(repair.stdout)))
        for (name, mode, report), outcome in zip(expectations, self.load_with_apache(loads)):
            with self.subTest(name, mode=mode):
                if mode == "repaired":
                    self.assertEqual(outcome, f"started {report['repair']['zxid']}")
                else:
                    self.assert_verdict(report, mode, outcome)

    def test_the_verdicts_match_our_server(self):
        for name, (damage, _) in CASES.items():
            directory = self.damaged(name, damage)
            for verdict in json.loads(directory.check().stdout)["verdicts"]:
                if verdict["server"] == "vivarium":
                    with self.subTest(name, mode=verdict["mode"]):
                        started = self.starts("vivarium", verdict["mode"], directory.path, directory.log_dir)
                        self.assertEqual(started, verdict["outcome"] != "fails", verdict)

    def test_a_whole_apache_server_starts_only_on_the_repaired_copy(self):
        def has_the_data(server):
            client = connect(server)
            self.addCleanup(client.close)
            self.assertEqual(client.get("/app/n2")[0], b"value")
            client.create("/after-the-repair")
            client.stop()
        for name, mode, then in (("checksum", "standalone", has_the_data), ("old epochs", "member", None)):
            with self.subTest(name):
                directory = self.damaged(name, CASES[name][0])
                copy = directory.path.with_name("repaired")
                self.assertFalse(self.starts("apache", mode, directory.path, directory.path))
                self.assertEqual(directory.check("--repair-into", copy, "--incomplete").returncode, 0)
                self.assertEqual(inspect("check", copy).returncode, 0)
                self.assertTrue(self.starts("apache", mode, copy, copy, then))

    def test_the_plan_lists_the_losses_and_writes_nothing(self):
        directory = self.damaged("checksum", CASES["checksum"][0])
        done = inspect("check", directory.path, "--plan")
        self.assertEqual(done.returncode, 4)
        for text in ("This directory has lost data", f"{directory.log}, offset {directory.middle}", "CRC check failed",
                     f"Transaction {directory.last - 2:#x} is missing", f"from {directory.last - 1:#x} to {directory.last:#x}"):
            self.assertIn(text, done.stdout)
        refused = inspect("check", directory.path, "--repair-into", directory.path / "copy")
        self.assertEqual((refused.returncode, refused.stdout), (1, ""))
        self.assertIn("inside the original", refused.stderr)

    def test_a_higher_limit_accepts_oversized_values(self):
        directory = self.damaged("oversized", CASES["oversized value"][0])
        self.assertEqual(directory.check("--jute-maxbuffer", 4 << 20).returncode, 0)

    def test_members_are_compared(self):
        done = inspect("diff", self.original, self.ensemble[2].data, "--json")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertGreater(json.loads(done.stdout)["transactionsCompared"], 70)
        one, other = (self.damaged("diverged", lambda d, size=size: d.append_value(size)) for size in (1, 2))
        done = inspect("diff", one.path, other.path, self.original, "--json")
        self.assertEqual(done.returncode, 4)
        result = json.loads(done.stdout)
        self.assertEqual((result["divergence"]["kind"], result["divergence"]["zxid"]), ("transaction", hex(one.last + 1)))
        self.assertEqual([len(member["operations"]) for member in result["members"]], [1, 1, 0])

    def test_two_moments_are_compared(self):
        log = [json.loads(line) for line in inspect("log", self.original, "--op", "create", "--json").stdout.splitlines()]
        created = {each["path"]: each["zxid"] for each in log}
        done = inspect("diff", self.original, "--at", created["/app/n1"], "--to", created["/app/n3"])
        self.assertEqual((done.returncode, done.stdout), (0, "created /app/n2\ncreated /app/n3\n"), done.stderr)
        done = inspect("diff", self.original, "/app/n1", "--at", created["/app/n1"], "--json")
        self.assertEqual(json.loads(done.stdout), {"path": "/app/n1", "change": "changed", "aspects": ["value"], "exact": True})


def with_client(server, work):
    client = connect(server)
    try:
        return work(client)
    finally:
        client.stop()
        client.close()


def count_znodes(server):
    return with_client(server, lambda client: (client.sync("/"), len(client.get_children("/app")))[1])


def await_modes(*servers):
    peers.wait_for("a quorum", lambda: all(server.mode() for server in servers))


def starts_looking(server):
    """Starts the server, and returns true unless it refuses."""
    offset = server.log_size()
    server.start()
    peers.wait_for("the start or the refusal", lambda: server.process.poll() is not None or "LOOKING" in server.log_since(offset))
    return server.process.poll() is None


def contents(server):
    return {path.name: path.read_bytes() for path in server.data.glob("version-2/*") if path.name != "lastSynced"}


class DamagedLog(unittest.TestCase):
    """A member whose log has lost a block does not vote, so that it cannot spread the loss to the ensemble."""

    def write_without_server_1(self, ensemble, end):
        """Leaves the servers 2 and 3 with two epochs of writes that server 1 lacks."""
        ensemble.start()
        with_client(ensemble[1], lambda client: client.create("/app"))
        ensemble[1].stop()
        for epoch in range(2):
            await_modes(ensemble[2], ensemble[3])
            with_client(ensemble[2], lambda client: [client.create("/app/n", b"x" * 200, sequence=True)
                                                     for _ in range(DAMAGED_ZNODES // 2)])
            for server in ensemble[2], ensemble[3]:
                end(server)
            for server in (ensemble[2], ensemble[3]) if epoch == 0 else ():
                server.start()

    def test_a_damaged_member_rejoins_as_the_check_predicts(self):
        for end in peers.Server.stop, peers.Server.kill:
            with self.subTest(end.__name__), peers.Ensemble(["vivarium"] * 3, extra="preAllocSize=64\n") as ensemble:
                self.write_without_server_1(ensemble, end)
                damaged, intact = ensemble[2], ensemble.folder / "intact"
                shutil.copytree(damaged.data / "version-2", intact)

                for seed in seed_range(8):
                    damaged.wipe()
                    shutil.copytree(intact, damaged.data / "version-2")
                    chance = random.Random(seed)
                    logs = sorted(damaged.data.glob("version-2/log.*"))
                    log = chance.choice([log for log in logs if b"/app/n" in log.read_bytes()])
                    with open(log, "r+b") as file:
                        file.seek(chance.randrange(len(log.read_bytes().rstrip(b"\0"))) // BLOCK * BLOCK)
                        file.write(chance.choice([bytes(BLOCK), chance.randbytes(BLOCK)]))

                    before, offset = contents(damaged), damaged.log_size()
                    check = inspect("check", "--json", damaged.data)
                    verdicts = [each["outcome"] for each in json.loads(check.stdout)["verdicts"] if each["server"] == "vivarium"]
                    self.assertTrue(starts_looking(damaged), seed)
                    damaged.stop()
                    if "does not vote" not in damaged.log_since(offset):
                        # A snapshot has made that log unnecessary, or the damage can be the end of a running server's backup.
                        self.assertLessEqual(set(verdicts), {"starts", "incomplete"}, (seed, check.stdout))
                        continue

                    self.assertEqual(verdicts, ["fails", "rejoins"], (seed, check.stdout))
                    self.assertEqual(contents(damaged), before, seed)

                for file in [*damaged.data.glob("version-2/log.*"), *damaged.data.glob("version-2/snapshot.*")]:
                    file.unlink()
                for server in ensemble.servers:
                    server.start()
                await_modes(*ensemble.servers)
                self.assertEqual([count_znodes(server) for server in ensemble.servers], [DAMAGED_ZNODES] * 3)

    def test_the_remedy_keeps_all_writes_even_if_the_intact_member_starts_last(self):
        with peers.Ensemble(["vivarium"] * 3, extra="preAllocSize=64\n") as ensemble:
            self.write_without_server_1(ensemble, peers.Server.stop)
            lagging, damaged, intact = ensemble.servers
            log = max((log for log in damaged.data.glob("version-2/log.*") if b"/app/n" in log.read_bytes()), key=zxid_of)
            flip(log, records(log)[-10][0] + 50)

            def planned_zxid(server):
                return int(json.loads(inspect("check", server.config, "--plan", "--json").stdout)["repair"]["zxid"], 16)
            self.assertIs(max(ensemble.servers, key=planned_zxid), intact)
            for server in lagging, damaged:
                server.wipe()
                shutil.copytree(intact.data / "version-2", server.data / "version-2")
                server.start()
            await_modes(lagging, damaged)
            with_client(lagging, lambda client: client.create("/app/new"))
            intact.start()
            await_modes(intact)
            self.assertEqual([count_znodes(server) for server in ensemble.servers], [DAMAGED_ZNODES + 1] * 3)

    def test_apache_starts_on_the_files_of_several_epochs(self):
        with peers.Ensemble(["vivarium"] * 3, extra="preAllocSize=64\n") as ensemble:
            self.write_without_server_1(ensemble, peers.Server.stop)
            ensemble[2].kind = "apache"
            for server in ensemble[1], ensemble[2]:
                server.start()
            await_modes(ensemble[1], ensemble[2])
            self.assertEqual(count_znodes(ensemble[1]), DAMAGED_ZNODES)


if __name__ == "__main__":
    unittest.main()
