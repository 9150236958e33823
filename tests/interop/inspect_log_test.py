"""Compares `viv inspect log` with Apache's zkTxnLogToolkit, and shows that no `viv inspect` command changes a directory."""
import csv
import datetime
import io
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest

from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError
from kazoo.security import make_acl

import peers

# With these, a server writes the format of 3.4: no digests, no list of ephemeral znodes when a session ends, and no
# zxid at the end of a snapshot.
OLD_FORMAT = ["-Dzookeeper.digest.enabled=false", "-Dzookeeper.closeSessionTxn.enabled=false",
              "-Dzookeeper.serializeLastProcessedZxid.enabled=false"]
TOOLKIT_LINE = re.compile(r"(\d+:\d\d:\d\d)\W+([AP]M) UTC session (0x\w+) cxid 0x\w+ zxid (0x\w+) (\w+) ?(.*)")
OPS = {"create2": "create", "createContainer": "create", "createTTL": "create", "deleteContainer": "delete"}


def inspect(*words, status=0):
    done = subprocess.run([peers.VIV, "inspect", *map(str, words)], capture_output=True, env={**os.environ, "TZ": "UTC"})
    assert done.returncode == status, (words, done)
    return done.stdout.decode(), done.stderr.decode()


def rows(*words):
    output, warnings = inspect("log", *words, "--json")
    assert re.fullmatch(r"(Range: .*\n)?", warnings), warnings
    return [json.loads(line) for line in output.splitlines()]


def toolkit_rows(log):
    """Returns the zxid, time of day, session, operation and path of each operation that Apache's tool prints."""
    output = subprocess.run(
        [*peers.JAVA, "-Duser.timezone=UTC", "-Duser.language=en", "-Duser.country=US", "-Dfile.encoding=UTF-8",
         "-Dstdout.encoding=UTF-8", "-cp", f"{peers.JAVA_CLASSPATH}:/usr/share/java/commons-cli.jar",
         "org.apache.zookeeper.server.persistence.TxnLogToolkit", str(log)], capture_output=True, check=True).stdout.decode()
    found = []
    for clock, half, session, zxid, op, rest in TOOLKIT_LINE.findall(output):
        time = datetime.datetime.strptime(clock + half, "%I:%M:%S%p").strftime("%H:%M:%S")
        paths = re.findall(r"/[\w/-]+", rest)
        if op == "multi":
            parts = [(part.split(":")[0], re.search(r"/[\w/-]+|$", part)[0] or None) for part in rest.split(";")]
        elif op == "closeSession":
            parts = [(op, None), *(("delete", path) for path in paths)]
        else:
            parts = [(op, paths[0] if paths else None)]
        found += [(zxid, time, session, OPS.get(name, name), path) for name, path in parts]
    return found


def write_everything(server, root):
    zk = KazooClient(server.address, timeout=60)
    zk.start(120)
    zk.create(root, b"one")
    zk.create(f"{root}/中文", None, include_data=True)
    zk.create(f"{root}/lock-", ephemeral=True, sequence=True)
    for number in range(20):
        zk.create(f"{root}/n{number}", b"x" * number)
        zk.set(root, b"%d" % number)
    zk.set_acls(f"{root}/n0", [make_acl("world", "anyone", read=True)])
    zk.delete(f"{root}/n1")
    try:
        zk.create(root)
    except NodeExistsError:
        pass
    for _ in range(2):  # The second one fails.
        multi = zk.transaction()
        multi.check(f"{root}/n2", 0)
        multi.create(f"{root}/m", b"1")
        multi.set_data(f"{root}/m", b"2")
        multi.delete(f"{root}/n3")
        multi.commit()
    zk.stop()
    zk.close()


def contents(folder):
    return {path: (path.stat().st_mtime_ns, path.stat().st_ctime_ns, path.read_bytes() if path.is_file() else None)
            for path in [folder, *folder.rglob("*")]}


class InspectLog(unittest.TestCase):
    """Apache writes one log in the old format, and after a restart a compressed snapshot and a log in the current one."""

    @classmethod
    def setUpClass(cls):
        ensemble = peers.Ensemble(["apache"], java=OLD_FORMAT)
        cls.addClassCleanup(ensemble.__exit__, None)
        server = ensemble.servers[0]
        cls.home, cls.data, cls.logs, cls.config = server.folder, server.data, server.folder / "txn", server.config
        server.config.write_text(server.config.read_text() + f"dataLogDir={cls.logs}\n")
        ensemble.start()
        write_everything(server, "/old")
        server.kill()
        cls.old = ensemble.folder / "old"
        shutil.copytree(cls.logs, cls.old)  # A 3.4 server writes no snapshot before its first roll.
        server.java = ["-Dzookeeper.snapshot.compression.method=gz"]
        ensemble.start()
        write_everything(server, "/new")
        cls.while_running = rows(server.config)
        server.kill()

    def test_the_list_equals_the_toolkits(self):
        logs = sorted(self.logs.glob("version-2/log.*"), key=lambda log: int(log.suffix[1:], 16))
        expected = [row for log in logs for row in toolkit_rows(log)]
        self.assertGreater(len(expected), 100)
        listed = rows(self.data, "--log-dir", self.logs)
        self.assertEqual([(row["zxid"], row["time"][11:19], row["session"], row["op"], row["path"]) for row in listed], expected)
        self.assertEqual([row["path"] for row in listed if "session ended" in row["details"]], ["/new/lock-0000000001"])
        self.assertEqual(self.while_running, listed)
        self.assertEqual(rows(self.home), listed)

    def test_old_data_and_single_files(self):
        self.assertEqual(rows(self.old), rows(self.logs / "version-2/log.1"))
        self.assertEqual(inspect("get", self.old, "/old")[0].strip(), "19")
        with tempfile.TemporaryDirectory() as folder:
            renamed = shutil.copy(next(self.data.glob("version-2/snapshot.*.gz")), f"{folder}/backup")
            self.assertEqual(inspect("get", renamed, "/old")[0].strip(), "19")
        self.assertIn("--log-dir", inspect("log", self.data, status=5)[1])

    def test_filters_and_formats(self):
        everything = rows(self.config)
        deletes = rows(self.config, "/new", "--op", "delete", "--session", everything[-1]["session"])
        self.assertEqual([row["path"] for row in deletes], ["/new/n1", "/new/n3", "/new/lock-0000000001"])
        self.assertEqual(rows(self.config, "--from", "3", "--at", "0x5"), everything[2:5])
        self.assertEqual(rows(self.config, "--from", everything[0]["time"], "--to", everything[-1]["time"]), everything)
        table = csv.DictReader(io.StringIO(inspect("log", self.config, "--csv")[0].removeprefix("\ufeff")))
        self.assertEqual([{**row, "path": row["path"] or None, "rolledBack": row["details"].startswith("rolled back")}
                          for row in table], everything)
        self.assertEqual(len(inspect("log", self.config)[0].splitlines()), len(everything))
        self.assertIn("--op: Unknown operation", inspect("log", self.config, "--op", "remove", status=2)[1])
        self.assertIn("which cover 0x0 to", inspect("log", self.config, "--at", "9.9", status=1)[1])

    def test_a_failed_multi_is_rolled_back(self):
        parts = [(row["op"], row["rolledBack"]) for row in rows(self.old, "--op", "multi")]
        self.assertEqual(parts, [("check", False), ("create", False), ("setData", False), ("delete", False),
                                 ("check", True), ("error", True), ("error", True), ("error", True)])

    def test_ranges_are_printed_and_impossible_filters_are_refused(self):
        last = rows(self.config)[-1]
        as_in_stat = datetime.datetime.fromisoformat(last["time"]).strftime("%a %b %d %H:%M:%S UTC %Y")
        self.assertEqual(rows(self.config, "--at", as_in_stat)[-1], last)
        second = last["time"][:19]
        self.assertEqual(inspect("log", self.config, "--from", second[11:], "--to", second[11:])[1],
                         f"Range: from {second}.000+00:00 to {second}.999+00:00.\n")
        self.assertIn(f"(zxid {last['zxid']})", inspect("diff", self.config, "--at", "3", "--to", as_in_stat)[1])
        self.assertIn("backwards", inspect("diff", self.config, "--at", "5", "--to", "3", status=1)[1])
        for words in (["--from", "5", "--to", "3"], ["--from", "5", "--at", "3"], ["//new"], ["/new", "--op", "error"]):
            self.assertEqual(inspect("log", self.config, *words, status=2)[0], "")

    def test_no_command_changes_the_directory(self):
        torn = self.home.parent / "torn"  # A server would truncate this log.
        shutil.copytree(self.home, torn)
        with open(max(torn.glob("txn/version-2/log.*"), key=lambda log: int(log.suffix[1:], 16)), "r+b") as log:
            log.truncate(len(log.read().rstrip(b"\0")) - 5)
        self.assertIn("incomplete record", inspect("log", torn, status=5)[1])
        mount = ["unshare", "--map-root-user", "--mount", "sh", "-c", 'mount --bind -o ro "$0" "$0" && exec "$@"', str(torn)]
        can_mount = shutil.which("unshare") and subprocess.run([*mount, "true"], capture_output=True).returncode == 0
        for read_only in (False, True):
            if read_only:
                subprocess.run(["chmod", "-R", "a-w", torn], check=True)
                self.addCleanup(subprocess.run, ["chmod", "-R", "u+w", torn])
            before = contents(torn)
            with tempfile.TemporaryDirectory() as scratch:
                for command, *words in (["log"], ["get", "/new"], ["ls", "/old", "--at", "10"], ["history", "/new"], ["deleted"],
                                        ["export", "/new", "--incomplete"], ["diff", "--at", "10"], ["diff", self.home], ["check"],
                                        ["check", "--repair-into", f"{scratch}/copy", "--incomplete"]):
                    done = subprocess.run([*(mount if read_only and can_mount else []), peers.VIV, "inspect", command, torn, *words],
                                          capture_output=True)
                    self.assertIn(done.returncode, (0, 4, 5) if command == "check" else (0, 5), done)
                    self.assertTrue(done.stdout, done)
            self.assertEqual(contents(torn), before)


if __name__ == "__main__":
    unittest.main()
