"""The trees that viv inspect rebuilds from Apache's files equal those that Apache's servers reported at the time.

Several writers change their own subtrees at once, so that snapshots are fuzzy. After each write, the writer reads the
affected znodes. Nobody else changes them, so the responses describe these znodes at the zxid of the write.
INSPECT_ROUNDS sets the number of leaders that are killed, and VIV_FIRST_SEED the random seed."""
import collections
import concurrent.futures
import json
import os
import pathlib
import random
import shutil
import struct
import subprocess
import unittest
import zlib

from peers import APACHE, VIV, Ensemble, wait_for
from raw import PingingClient, text
from seeds import first_seed

PAST_TREES = pathlib.Path(VIV).with_name("past_trees")
ROUNDS = int(os.environ.get("INSPECT_ROUNDS", 2))
SEED = first_seed(1)
WRITERS, WRITES, TIMEOUT_MS = 4, 110, 600_000
CREATE, DELETE, GET, SET, GET_ACL, SET_ACL, CHILDREN, SYNC, MULTI, CLOSE = 1, 2, 4, 5, 6, 7, 8, 9, 14, -11
NO_NODE = -101
ANY_VERSION = struct.pack(">i", -1)
END_OF_SEAL = b"\0\0\0\1/"


def buffer(value):
    return struct.pack(">i", -1) if value is None else struct.pack(">i", len(value)) + value


def acl(address=None):
    entries = [("world", "anyone")] + ([("ip", address)] if address else [])
    return struct.pack(">i", len(entries)) + b"".join(struct.pack(">i", 31) + text(scheme) + text(who) for scheme, who in entries)


def strings_at(body, offset, count):
    found = []
    for _ in range(count):
        size = struct.unpack_from(">i", body, offset)[0]
        found.append(body[offset + 4:offset + 4 + size].decode())
        offset += 4 + size
    return found, offset


def read_znodes(client, paths):
    """Returns for each path the line that past_trees should print, or None if the znode does not exist."""
    asked = [request for path in paths for request in ((GET, text(path) + b"\0"), (GET_ACL, text(path)))]
    answers = client.requests([(SYNC, text("/"))] + asked)[1:]
    lines = {}
    for path, (error, value), (_, access) in zip(paths, answers[::2], answers[1::2]):
        assert error in (0, NO_NODE), error
        lines[path] = None
        if error == 0:
            words = [path, -1 if value.startswith(buffer(None)) else zlib.crc32(value[4:-68]), *struct.unpack(">qqqqiiiqiiq", value[-68:])]
            offset = 4
            for _ in range(struct.unpack_from(">i", access)[0]):
                perms = struct.unpack_from(">i", access, offset)[0]
                (scheme, who), offset = strings_at(access, offset + 4, 2)
                words.append(f"{perms}:{scheme}:{who}")
            lines[path] = " ".join(map(str, words))
    return lines


def read_tree(client):
    lines, level = set(), ["/"]
    while level:
        lines.update(read_znodes(client, level).values())
        lists = client.requests([(CHILDREN, text(path) + b"\0") for path in level])
        level = [path.rstrip("/") + "/" + name for path, (_, body) in zip(level, lists)
                 for name in strings_at(body, 4, struct.unpack_from(">i", body)[0])[0] if name != "zookeeper"]
    return lines


def connect(server, previous=None):
    """Opens a session, or resumes the session of a previous client."""
    resumed = {"session": previous.session, "password": previous.password} if previous else {}
    client = wait_for(f"a session at {server}", lambda: PingingClient(server.client_port, TIMEOUT_MS, patience=3, **resumed))
    client.socket.settimeout(60)
    assert client.timeout_ms > 0, "the session has expired"
    return client


def with_parents(paths):
    return sorted({*paths, *(path.rsplit("/", 1)[0] or "/" for path in paths)})


class Writer:
    """Makes random changes to one subtree, and records their results in `changes`."""

    def __init__(self, root, changes):
        self.root, self.changes, self.random = root, changes, random.Random(f"{SEED}{root}")
        self.client, self.server, self.existing, self.ephemerals = None, None, {root}, set()

    def record(self, zxid, paths):
        self.changes[zxid] = read_znodes(self.client, with_parents(paths))
        for path, line in self.changes[zxid].items():
            (self.existing.add if line else self.existing.discard)(path)

    def choose(self):
        """Returns a request that is likely to succeed, and its path. There are few paths, so they are often reused."""
        pick = self.random
        path = pick.choice([each for each in sorted(self.existing) if each.count("/") < 4]) + "/" + pick.choice("ab")
        value = buffer(pick.choice([None, b"", pick.randbytes(20).hex().encode()]))
        access = acl(f"10.0.{pick.randrange(4)}.{pick.randrange(250)}")
        if path not in self.existing:
            ephemeral = pick.random() < 0.2
            if ephemeral:
                self.ephemerals.add(path)
            return CREATE, text(path) + value + access + struct.pack(">i", ephemeral), path
        op, body = pick.choice([(DELETE, b""), (DELETE, b""), (SET, value), (SET_ACL, access)])
        return op, text(path) + body + ANY_VERSION, path

    def write(self):
        if self.random.random() < 0.02:
            _, zxid, _ = self.client.request(CLOSE)
            self.client.vanish()
            self.client = connect(self.server)
            paths, self.ephemerals = self.ephemerals, set()
            return self.record(zxid, paths)
        op, body, path = self.choose()
        paths = [path]
        if op != SET_ACL and self.random.random() < 0.25:
            parts = [(op, body, path)] + [part for part in (self.choose(), self.choose()) if part[0] != SET_ACL]
            body = b"".join(struct.pack(">i?i", part[0], False, -1) + part[1] for part in parts) + struct.pack(">i?i", -1, True, -1)
            op, paths = MULTI, [part[2] for part in parts]
        _, zxid, _ = self.client.request(op, body)
        self.record(zxid, paths)

    def run(self, server):
        self.server, self.client = server, connect(server, self.client)
        self.client.request(SYNC, text("/"))
        for _ in range(WRITES):
            self.write()


def snapshots_of(data):
    return sorted((int(file.suffix[1:], 16), file) for file in data.glob("version-2/snapshot.*"))


def split_snapshot(contents):
    """Returns a snapshot as 3.4 would have written it, and the zxid at which the server finished it."""
    if contents[:-21].endswith(END_OF_SEAL):  # The last processed zxid of 3.9.
        contents = contents[:-21]
    if not (contents.endswith(END_OF_SEAL) and contents[:-33].endswith(END_OF_SEAL)):
        return contents, 0
    return contents[:-33], struct.unpack(">q", contents[-33:-25])[0]


def is_fuzzy(zxid, contents):
    if APACHE < (3, 6):  # There is no digest with its zxid, so only the Stats show later changes.
        return any(struct.pack(">q", zxid + ahead) in contents for ahead in range(2, 20))
    return split_snapshot(contents)[1] > zxid + 1


def fuzzy_snapshots(data):
    return [zxid for zxid, file in snapshots_of(data) if is_fuzzy(zxid, file.read_bytes())]


def remove_digests(data):
    """Rewrites the files in the format of 3.4, without digests and without the paths in closeSession."""
    for _, file in snapshots_of(data):
        file.write_bytes(split_snapshot(file.read_bytes())[0])
    for file in data.glob("version-2/log.*"):
        contents = file.read_bytes()
        records, offset = [contents[:16]], 16
        while size := int.from_bytes(contents[offset + 8:offset + 12], "big"):
            txn = contents[offset + 12:offset + 12 + size]
            if struct.unpack_from(">i", txn, 28)[0] == CLOSE:
                txn = txn[:32]
            elif size >= 48 and txn[-12:-8] == struct.pack(">i", 2):
                txn = txn[:-12]
            records.append(struct.pack(">qi", zlib.adler32(txn), len(txn)) + txn + b"B")
            offset += 13 + size
        file.write_bytes(b"".join(records))


class PastTrees(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.ensemble = Ensemble(["apache"] * 3, tick_ms=200, init_limit=100, sync_limit=50, max_timeout_ms=TIMEOUT_MS,
                                extra="snapCount=100\nforceSync=no\n")
        cls.addClassCleanup(cls.ensemble.__exit__, None)
        cls.changes = {}  # For each zxid, the new lines of the znodes that it may have changed.
        cls.prepare(cls.ensemble.start())
        writers = [Writer(f"/writer{number}", cls.changes) for number in range(WRITERS)]
        for _ in range(ROUNDS):
            cls.run_writers(writers)
            cls.kill_leader()
        cls.run_writers(writers)
        wait_for("a fuzzy snapshot", lambda: any(fuzzy_snapshots(each.data) for each in cls.ensemble.servers) or cls.run_writers(writers))
        for server in cls.ensemble.servers:
            cls.final = read_tree(connect(server))
        for server in cls.ensemble.servers:
            server.kill()
        cls.trees, current = {}, {}
        for zxid in sorted(cls.changes):
            current.update(cls.changes[zxid])
            cls.trees[zxid] = set(current.values()) - {None}
        assert cls.trees[max(cls.trees)] == cls.final, "the record is incomplete"
        cls.data = max((server.data for server in cls.ensemble.servers), key=lambda data: len(fuzzy_snapshots(data)))

    @classmethod
    def prepare(cls, server):
        """Creates the roots of the writers, and large values that make snapshots slow."""
        client = connect(server)
        for number in range(WRITERS):
            for path, value in ((f"/writer{number}", b""), (f"/large{number}", bytes(100_000)), (f"/burst{number}", b"")):
                error, zxid, _ = client.create(path, value)
                assert error == 0, error
                cls.changes[zxid] = read_znodes(client, ["/", path])

    @classmethod
    def run_writers(cls, writers):
        servers = cls.ensemble.servers
        with concurrent.futures.ThreadPoolExecutor(len(writers)) as pool:
            list(pool.map(Writer.run, writers, [servers[number % len(servers)] for number in range(len(writers))]))

    @classmethod
    def kill_leader(cls):
        """Kills the leader while writes are in flight. The Stats show afterwards which of them were committed."""
        leader = cls.ensemble.leader()
        client = connect(leader)
        paths = [f"/burst{number}" for number in range(WRITERS)]
        before = read_znodes(client, paths)
        for path in paths:
            client.ask(SET, text(path) + buffer(b"in flight") + ANY_VERSION)
        client.receive()
        leader.kill()
        for log in leader.data.rglob("log.*"):
            if log.stat().st_size == 0:  # Apache cannot start if it was killed before it wrote a new log's header.
                log.unlink()
        leader.start()
        for path, line in read_znodes(connect(cls.ensemble.wait_serving()), paths).items():
            if line != before[path]:
                cls.changes[int(line.split()[3])] = {path: line}

    def compare(self, data, zxids):
        """Checks every tree that is called exact, and returns the zxids by their accuracy."""
        done = subprocess.run([PAST_TREES, data], input="\n".join(map(str, zxids)), capture_output=True, text=True, timeout=300)
        self.assertEqual(done.returncode, 0, done.stderr)
        dumps = done.stdout.split("\n\n")[:-1]
        self.assertEqual(len(dumps), len(zxids))
        by_accuracy = collections.defaultdict(list)
        for zxid, dump in zip(zxids, dumps):
            verdict, *lines = dump.split("\n")
            by_accuracy[verdict.split()[0]].append(zxid)
            if verdict.startswith("exact"):
                self.assertEqual(set(lines), self.trees[zxid], f"at {zxid:#x} in {data}")
        return by_accuracy

    def copy(self, name):
        return pathlib.Path(shutil.copytree(self.data, self.ensemble.folder / name))

    def test_the_trees_equal_the_record(self):
        # A server that was killed can lack the transactions that it received as a snapshot. Another server has them.
        left = sorted(self.trees)
        self.assertGreater(len(left), 1000)
        for server in self.ensemble.servers:
            exact = set(self.compare(server.data, left)["exact"])
            left = [zxid for zxid in left if zxid not in exact]

        # Without digests, the files do not always prove that a tree is exact.
        allowed = 0 if APACHE >= (3, 6) else len(self.trees) // 10
        self.assertLessEqual(len(left), allowed, [hex(zxid) for zxid in left])

    def test_exact_means_exact_after_a_purge(self):
        zxids, inexact = sorted(self.trees), 0
        for old_format in (False, True):
            data, exact = self.copy(f"purged-{old_format}"), 0
            if old_format:
                remove_digests(data)
            for named, file in snapshots_of(data):
                # As in Apache's purge, only the last log that begins before the snapshot is kept.
                logs = sorted((int(log.suffix[1:], 16), log) for log in data.glob("version-2/log.*"))
                for log in [log for first, log in logs if first <= named][:-1]:
                    log.unlink()
                later = [zxid for zxid in zxids if zxid >= named]
                found = self.compare(data, [zxid for zxid in zxids if zxid < named][-1:] + later[:12] + later[40:41])
                exact, inexact = exact + len(found["exact"]), inexact + len(found["fuzzy"])
                file.unlink()
            self.assertGreater(exact, 0)
            print(f"With{'out' if old_format else ''} digests: {exact} exact trees. Fuzzy trees so far: {inexact}.")
        self.assertGreater(inexact, 0)

    def test_servers_start_from_a_past_tree(self):
        zxids = sorted(self.trees)
        zxid = self.compare(self.data, zxids[len(zxids) // 2::50])["exact"][0]
        with Ensemble(["apache"]) as apache, Ensemble(["vivarium"]) as ours, Ensemble(["vivarium", "apache"], tick_ms=200) as mixed:
            servers = [*apache.servers, *ours.servers, *mixed.servers]
            for server in servers:
                subprocess.run([PAST_TREES, self.data, str(zxid), server.data], check=True)
                self.assertEqual({file.stat().st_mode & 0o777 for file in server.data.glob("version-2/*")}, {0o600})
                server.start()
            for ensemble in (apache, ours, mixed):
                ensemble.wait_serving()
            for server in servers:
                client = connect(server)
                self.assertEqual(read_tree(client), self.trees[zxid], server)
                self.assertNotIn(self.ensemble[1].config.read_text().split("server.1=")[1].split()[0].encode(),
                                 client.get("/zookeeper/config")[1])
            for server in servers:
                self.assertEqual(connect(server).set("/burst0", b"new"), 0)
                self.assertNotIn("digest mismatch", server.log_text().lower())


class Commands(unittest.TestCase):
    """A user finds a deleted subtree and restores it."""

    def viv(self, *words, status=0):
        done = subprocess.run([VIV, *map(str, words)], capture_output=True, text=True, timeout=120)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done

    def test_a_deleted_subtree_is_restored(self):
        with Ensemble(["vivarium"]) as ensemble:
            server = ensemble.start()
            client, data, shell = connect(server), server.data, ["shell", "-server", server.address]
            for path, value, flags in (("/app", b"", 0), ("/app/config", b"one", 0), ("/app/lock", b"", 1)):
                client.create(path, value, flags)
            client.set("/app/config", b"two\x1b")
            self.viv(*shell, "deleteall", "/app")

            deletion = json.loads(self.viv("inspect", "deleted", data, "APP", "--json").stdout)
            self.assertEqual((deletion["path"], deletion["znodes"]), ("/app", 3))
            at = ["--at", deletion["lastIntact"]]
            self.assertIn(" ".join(at), self.viv("inspect", "deleted", data).stdout)
            self.assertIn(" ".join(at), self.viv("inspect", "export", data, "/app", status=1).stderr)
            self.assertEqual(json.loads(self.viv("inspect", "get", data, "/app", "--json", status=1).stdout)["error"], "NoNode")
            self.assertEqual(self.viv("inspect", "ls", data, "/app/", *at).stdout, "config\nlock\n")
            self.assertEqual(self.viv("inspect", "get", data, "/app/config", *at).stdout, "two\x1b")
            history = self.viv("inspect", "history", data, "/app/config", "--json").stdout.splitlines()
            self.assertEqual([(each["op"], each.get("data")) for each in map(json.loads, history)],
                             [("create", "one"), ("setData", "two\x1b"), ("delete", None)])
            self.assertNotIn("\x1b", self.viv("inspect", "history", data, "/app/config").stdout)

            file = ensemble.folder / "app.json"
            report = json.loads(self.viv("inspect", "export", data, "/app", *at, "-o", file, "--json").stdout)
            self.assertEqual((report["accuracy"], report["znodes"], report["ephemerals"]), ("exact", 2, 1))
            self.assertEqual(file.stat().st_mode & 0o777, 0o600)
            self.assertIn("already exists", self.viv("inspect", "export", data, "/app", *at, "-o", file, status=1).stderr)
            self.viv(*shell, "import", file)
            self.assertEqual(client.get("/app/config"), (0, b"two\x1b"))
            self.assertEqual(client.get("/app/lock")[0], NO_NODE)

            damaged = pathlib.Path(shutil.copytree(data, ensemble.folder / "damaged"))
            snapshot = snapshots_of(damaged)[0][1]
            (damaged / "version-2/snapshot.fff").write_bytes(snapshot.read_bytes()[:-40])
            done = self.viv("inspect", "ls", damaged, "--json", status=5)
            self.assertEqual(json.loads(done.stdout)["accuracy"], "incomplete")
            self.assertIn("The result is incomplete", done.stderr)


if __name__ == "__main__":
    unittest.main()
