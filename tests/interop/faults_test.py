"""Injects each fault with `viv ensemble`, and checks what kazoo and Apache's Java client observe."""
import json
import pathlib
import queue
import socket
import struct
import subprocess
import tempfile
import time
import unittest

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss

import peers

DELAY_MS = 200
LAB = ""


def viv(*words):
    done = subprocess.run([peers.VIV, "ensemble", *map(str, words), "--dir", LAB], capture_output=True, text=True, timeout=90)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout) if "--json" in words else done.stdout


def wait_for_all_servers():
    peers.wait_for("all servers", lambda: all(server["serving"] for server in viv("status", "--json")["servers"]))


def setUpModule():
    global LAB
    directory = tempfile.TemporaryDirectory()
    unittest.addModuleCleanup(directory.cleanup)
    LAB = directory.name + "/lab"
    viv("up", "--client-port", 0, "--tick-time", 500, "--detach")
    unittest.addModuleCleanup(viv, "down")
    wait_for_all_servers()


class FaultCases:
    """The cases for both clients. A subclass drives its client, and names the states that it reports."""

    def connect(self, timeout_ms=10000, hosts=None):
        self.addCleanup(viv, "clear-faults")
        self.session = self.open(hosts or viv("status", "--json")["connectString"], timeout_ms)
        self.path = "/" + self.session

    def listed(self):
        found = [entry for entry in viv("sessions", "--json")["sessions"] if int(entry["id"], 16) == int(self.session, 16)]
        return found[0] if found else None

    def expect_states(self, *states):
        self.assertEqual(tuple(self.next_state() for _ in states), states)

    def expect_slow_write(self, suffix=""):
        start = time.monotonic()
        self.assertEqual(self.create(self.path + suffix), "OK")
        self.assertGreaterEqual(time.monotonic() - start, DELAY_MS / 1000)

    def test_expire(self):
        self.connect()
        self.assertEqual(self.create(self.path), "OK")
        self.assertEqual(self.listed()["ephemerals"], 1)
        viv("expire", self.session)
        self.expect_states(self.DISCONNECTED, self.EXPIRED)
        owned = self.path
        self.connect()
        self.assertFalse(self.exists(owned))

    def test_disconnect(self):
        self.connect()
        self.assertEqual(self.create(self.path), "OK")
        viv("disconnect", self.session)
        self.expect_states(self.DISCONNECTED, self.CONNECTED)
        self.assertTrue(self.exists(self.path))

    def test_stall_until_the_session_expires(self):
        self.connect(2000)
        viv("stall", self.session)
        self.expect_states(self.DISCONNECTED, self.EXPIRED)
        peers.wait_for("the session to end", lambda: not self.listed() and not viv("faults", "--json")["sessions"])

    def test_delay_follows_a_reconnect(self):
        self.connect()
        viv("delay", self.session, DELAY_MS, "--jitter", 20)
        self.expect_slow_write()
        viv("disconnect", self.session)
        self.expect_states(self.DISCONNECTED, self.CONNECTED)
        self.expect_slow_write("-again")

    def test_lose_reply(self):
        self.connect()
        viv("lose-reply", self.session)
        self.assertEqual(self.create(self.path), "CONNECTIONLOSS")
        self.expect_states(self.DISCONNECTED, self.CONNECTED)
        self.assertTrue(self.exists(self.path))
        self.assertEqual(self.create(self.path + "-next"), "OK")

    def test_slow_disk(self):
        self.connect()
        for sid in (1, 2, 3):
            viv("slow-disk", sid, DELAY_MS)
        self.expect_slow_write()

    def test_delay_link(self):
        self.connect()
        servers = viv("status", "--json")["servers"]
        leader = next(server["sid"] for server in servers if server["state"] == "LEADING")
        for sid in {1, 2, 3} - {leader}:
            viv("delay-link", leader, sid, DELAY_MS)
        self.expect_slow_write()

    def test_cut_links_move_the_client_to_another_server(self):
        status = viv("status", "--json")
        self.addCleanup(wait_for_all_servers)
        self.connect(hosts=",".join(address for server, address in zip(status["servers"], status["connectString"].split(","))
                                    if server["state"] == "FOLLOWING"))
        self.assertEqual(self.create(self.path), "OK")
        isolated = self.listed()["server"]
        for sid in {1, 2, 3} - {isolated}:
            viv("cut", sid, isolated)
            viv("cut", isolated, sid)
        self.expect_states(self.DISCONNECTED, self.CONNECTED)
        self.assertTrue(self.exists(self.path))
        self.assertIn(self.listed()["server"], {1, 2, 3} - {isolated})

    def test_trace(self):
        self.connect()
        with subprocess.Popen([peers.VIV, "ensemble", "trace", self.session, "--json", "--count", "2", "--dir", LAB],
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as trace:
            self.assertIn("Tracing session", trace.stderr.readline())
            self.exists(self.path)
            self.create(self.path)
            requests = [json.loads(line) for line in trace.communicate(timeout=60)[0].splitlines()]
        self.assertEqual([(request["operation"], request["path"], request["result"]) for request in requests],
                         [("exists", self.path, "NoNode"), ("create", self.path, "OK")])


class Kazoo(FaultCases, unittest.TestCase):
    CONNECTED, DISCONNECTED, EXPIRED = "CONNECTED", "SUSPENDED", "LOST"

    def open(self, hosts, timeout_ms):
        self.client = KazooClient(hosts, timeout=timeout_ms / 1000)
        self.client.start(timeout=60)
        self.addCleanup(self.client.close)
        self.addCleanup(self.client.stop)
        self.states = queue.Queue()
        self.client.add_listener(self.states.put)
        return f"{self.client.client_id[0]:#x}"

    def next_state(self):
        return self.states.get(timeout=60)

    def create(self, path):
        try:
            self.client.create(path, ephemeral=True)
        except ConnectionLoss:
            return "CONNECTIONLOSS"
        return "OK"

    def exists(self, path):
        return self.client.exists(path) is not None


class ManySessions(unittest.TestCase):
    def test_expire_all_with_more_sessions_than_requests_in_flight(self):
        handshake = struct.pack(">iiqiqi16s", 44, 0, 0, 10000, 0, 16, b"")
        addresses = viv("status", "--json")["connectString"].split(",")
        for address in addresses * 40:
            with socket.create_connection(address.rsplit(":", 1), timeout=60) as connection:
                connection.sendall(handshake)
                self.assertTrue(connection.recv(100))
        self.assertGreater(len(viv("sessions", "--json")["sessions"]), 100)

        viv("expire", "all")
        self.assertEqual(viv("sessions", "--json")["sessions"], [])


class Java(FaultCases, unittest.TestCase):
    CONNECTED, DISCONNECTED, EXPIRED = "SyncConnected", "Disconnected", "Expired"

    @classmethod
    def setUpClass(cls):
        cls.jvm = subprocess.Popen([*peers.JAVA, "-Xmx128m", "-cp", peers.JAVA_CLASSPATH + ":/usr/share/java/bsh.jar",
                                    "-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "bsh.Interpreter",
                                    str(pathlib.Path(__file__).with_name("faults.bsh"))],
                                   stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        cls.addClassCleanup(cls.jvm.communicate, timeout=60)

    def ask(self, command):
        print(command, file=self.jvm.stdin, flush=True)
        return self.jvm.stdout.readline().strip()

    def open(self, hosts, timeout_ms):
        return self.ask(f"open {hosts} {timeout_ms}")

    def next_state(self):
        return self.ask("state")

    def create(self, path):
        return self.ask(f"create {path}")

    def exists(self, path):
        return json.loads(self.ask(f"exists {path}"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
