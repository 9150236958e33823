"""The audit log, compared with that of Apache ZooKeeper, and what a server does if it cannot write it."""
import re
import shutil
import socket
import stat
import struct
import subprocess
import unittest

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, KazooException
from kazoo.retry import KazooRetry
from kazoo.security import make_acl, make_digest_acl, make_digest_acl_credential

import peers

AUDIT = "audit.enable=true\n"


def audit_file(server):
    return server.log if server.kind == "apache" else server.data / "zookeeper_audit.log"


def entries(server):
    """Returns the level and the fields of each line, with session IDs removed."""
    found = []
    for level, fields in re.findall(r"(?m)(INFO|ERROR) \S*Slf4jAuditLogger(?::| -) (.*)$", audit_file(server).read_text()):
        fields = re.sub(r"session=0x[0-9a-f]+", "session=ID", fields)
        found.append(f"{level} {fields}")
    return found


def changes(server):
    """Returns the operation, znode and result of each line that has a znode."""
    return re.findall(r"operation=(\w+)\tznode=([^\t]*)\t.*?result=(\w+)", audit_file(server).read_text())


def frame(payload):
    return struct.pack(">i", len(payload)) + payload


def create_request(xid, path):
    acl = struct.pack(">ii", 1, 31) + frame(b"world") + frame(b"anyone")
    return frame(struct.pack(">ii", xid, 1) + frame(path) + frame(b"") + acl + struct.pack(">i", 0))


def open_session(server):
    connection = socket.create_connection(("127.0.0.1", server.client_port), timeout=60)
    connection.sendall(frame(struct.pack(">iqiq", 0, 0, 30000, 0) + frame(bytes(16))))
    with connection.makefile("rb") as stream:
        stream.read(struct.unpack(">i", stream.read(4))[0])
    return connection


class Audit(unittest.TestCase):
    def connect(self, server):
        client = KazooClient(server.address, connection_retry=KazooRetry(max_tries=-1, max_delay=0.1))
        client.start(60)
        self.addCleanup(client.close)
        self.addCleanup(client.stop)
        return client

    def exercise(self, server):
        client = self.connect(server)
        client.create("/a", b"a value")
        client.add_auth("digest", "ann:secret")
        client.create("/a/数据 1", include_data=True)
        client.create("/a/s-", sequence=True)
        client.create("/a/e", ephemeral=True)
        client.set("/a", b"another value")
        client.get("/a")
        client.sync("/a")
        client.set_acls("/a/e", [make_acl("world", "anyone", read=True), make_digest_acl("ann", "secret", all=True)])
        client.delete("/a/数据 1")
        for failing in (lambda: client.create("/a"), lambda: client.create("/none/x-", ephemeral=True, sequence=True),
                        lambda: client.delete("/a"), lambda: client.set("/a", b"", version=7),
                        lambda: client.set_acls("/none", [make_acl("ip", "10.0.0.1", write=True)])):
            self.assertRaises(KazooException, failing)
        for version in (1, 7):  # The second transaction fails.
            transaction = client.transaction()
            transaction.create("/m")
            transaction.check("/a", version)
            transaction.set_data("/m", b"")
            transaction.delete("/m")
            transaction.commit()
        client.stop()
        # Apache lists the identities in the order of a hash table, which grows at 12, 24 and 48 entries.
        client = self.connect(server)
        for user in ("安", "zoë", "😀", *(f"user{number}" for number in range(50))):
            client.add_auth("digest", f"{user}:secret")
            client.set("/a", b"")
        client.stop()
        server.stop()

    def test_the_lines_are_those_of_apache(self):
        java = ["-Dzookeeper.audit.enable=true", "-Dfile.encoding=UTF-8", "-Dstderr.encoding=UTF-8"]
        with peers.Ensemble(["apache"], java=java) as theirs, peers.Ensemble(["vivarium"], extra=AUDIT) as ours:
            for ensemble in (ours, theirs):
                server = ensemble.start()
                peers.wait_for("serverStart", lambda: entries(server))
                self.exercise(server)
            credential = make_digest_acl_credential("ann", "secret")
            expected = [line.replace(credential, "ann:x") for line in entries(theirs.servers[0])]
            self.maxDiff = None
            self.assertEqual(entries(ours.servers[0]), expected)
            self.assertEqual(len(expected), 72)
            self.assertEqual(stat.S_IMODE(audit_file(ours.servers[0]).stat().st_mode), 0o600)

    def test_an_ensemble_logs_each_request_once_even_without_a_response(self):
        with peers.Ensemble(["vivarium"] * 3, tick_ms=200, extra=AUDIT) as ensemble:
            leader = ensemble.start()
            follower = ensemble.follower()
            client = self.connect(follower)
            client.create("/e", ephemeral=True)
            client.stop()
            expiry = ("ephemeralZNodeDeletionOnSessionCloseOrExpire", "/e", "success")
            peers.wait_for("the leader's line", lambda: changes(leader))
            self.assertEqual(changes(leader), [expiry])

            with open_session(follower) as connection:
                connection.sendall(create_request(1, b"/gone") + create_request(2, b"/x\nresult=success"))
            peers.wait_for("the lines of a client that has disconnected", lambda: len(changes(follower)) == 4)

            with open_session(follower) as connection:
                leader.freeze()
                connection.sendall(create_request(1, b"/unknown"))
                peers.wait_for("the follower to give up", lambda: len(changes(follower)) == 5)
            self.assertEqual(changes(follower), [
                ("create", "/e", "success"), expiry, ("create", "/gone", "success"),
                ("create", r"/x\x0aresult\x3dsuccess", "failure"), ("create", "/unknown", "invoked")])

    def test_a_server_that_stops_serving_still_sends_the_responses_that_it_has_logged(self):
        with peers.Ensemble(["vivarium"] * 3, extra=AUDIT + "reconfigEnabled=true\nskipACL=yes\n") as ensemble:
            leader = ensemble.start()
            leaving = (leader.data / "myid").read_text().strip()
            members, _ = self.connect(ensemble.follower()).reconfig(joining=None, leaving=leaving, new_members=None)
            self.assertNotIn(f"server.{leaving}=", members.decode())

    def test_a_server_does_not_run_without_its_audit_log(self):
        with peers.Ensemble(["vivarium"], extra=AUDIT + "audit.file=logs/audit.log\n") as ensemble:
            server = ensemble.servers[0]
            refused = subprocess.run(server.command(), cwd=server.folder, capture_output=True, text=True, timeout=60)
            self.assertEqual(refused.returncode, 1)
            self.assertIn("cannot run without its audit log", refused.stdout)

            for action in ("check", "restart"):
                refused = subprocess.run([peers.VIV, "server", action, server.config], cwd=server.folder,
                                         capture_output=True, text=True, timeout=60)
                self.assertEqual(refused.returncode, 1)
                self.assertIn("audit.file=", refused.stderr)
                self.assertNotIn("stop", refused.stdout.lower().split())

            (server.folder / "logs").mkdir()
            client = self.connect(ensemble.start())
            shutil.rmtree(server.folder / "logs")
            self.assertRaises(ConnectionLoss, client.create, "/unlogged")
            self.assertEqual(server.process.wait(60), 1)
            self.assertIn("cannot run without its audit log", server.log_text())
            self.assertRegex(server.log_text(), r"unwritten audit line: .*znode=/unlogged")

    def test_a_failed_start_is_logged_and_nothing_is_logged_by_default(self):
        with peers.Ensemble(["vivarium"]) as ensemble:
            server = ensemble.start()
            self.connect(server).create("/a")
            server.stop()
            self.assertFalse(audit_file(server).exists())
            with socket.create_server(("127.0.0.1", server.client_port)):
                subprocess.run([*server.command(), "-Dzookeeper.audit.enable=true"], capture_output=True, timeout=60)
            self.assertRegex("\n".join(entries(server)), r"^ERROR user=.+\toperation=serverStart\tresult=failure$")


if __name__ == "__main__":
    unittest.main()
