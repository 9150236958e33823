"""Secured labs: the settings that `viv ensemble up` prints work unchanged, and clients without them are refused."""
import json
import os
import pathlib
import re
import socket
import ssl
import struct
import subprocess
import sys
import tempfile
import unittest

import peers
from raw import Stream, text

LOGIN_REQUIRED = -124
ENVIRONMENT = {**os.environ, "PATH": os.path.dirname(peers.VIV) + os.pathsep + os.environ["PATH"], "LC_ALL": "C.UTF-8",
               "CLASSPATH": peers.JAVA_CLASSPATH}


def run(*command, **options):
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", timeout=90,
                          stdin=subprocess.DEVNULL, env=ENVIRONMENT, **options)


def tls_context(trust_store, key_store=None):
    context = ssl.create_default_context(cafile=trust_store)
    context.verify_flags |= ssl.VERIFY_X509_STRICT  # This is the default from Python 3.13 on.
    if key_store:
        context.load_cert_chain(key_store)
    return context


def result_of_a_write(port, context):
    """Returns the error code of a create request, or None if the server closes the connection first."""
    stream = Stream(port, 60)
    try:
        if context:
            stream.socket = context.wrap_socket(stream.socket, server_hostname="127.0.0.1")
        stream.send(struct.pack(">iqiqi", 0, 0, 10000, 0, 16) + bytes(16) + b"\0")
        stream.receive()
        acl = struct.pack(">ii", 1, 31) + text("world") + text("anyone")
        stream.send(struct.pack(">ii", 1, 1) + text("/intruder") + text("") + acl + struct.pack(">i", 0))
        return struct.unpack(">i", stream.receive()[12:16])[0]
    except (ConnectionError, ssl.SSLError):
        return None
    finally:
        stream.socket.close()


def gets_a_vote(port, trust_store, key_store):
    """Sends a vote to an election port as server 99, and returns true if the server responds with its own."""
    context = tls_context(trust_store, key_store)
    address = b"127.0.0.1:1"
    hello = struct.pack(">qqi", -65536, 99, len(address)) + address
    try:
        with context.wrap_socket(socket.create_connection(("127.0.0.1", port), timeout=60), server_hostname="127.0.0.1") as peer:
            peer.sendall(hello + struct.pack(">iiqqqqi", 40, 0, 99, 0, 1, 0, 1))
            return peer.recv(4096) != b""
    except (ConnectionError, ssl.SSLError):
        return False


class Lab:
    """Runs `viv ensemble up` in the foreground, and takes the settings from its output."""

    def __init__(self, cleanup, *flags):
        self.process = subprocess.Popen([peers.VIV, "ensemble", "up", "--client-port", "0", "--tick-time", "500", *map(str, flags)],
                                        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8")
        cleanup(self.stop)
        self.output = ""
        for line in self.process.stdout:
            self.output += line
            if line.startswith("Connect to "):
                break
        found = re.search(r"# Shell\n(.*)\n\n# Java \(JVM options\)\n(.*)\n\n# Python \(kazoo\)\n((?s:.*))\n\nConnect to (\S+)\.",
                          self.output)
        assert found, self.output
        self.shell, self.java, self.python, self.hosts = found.groups()
        for address in self.hosts.split(","):
            command = self.shell.replace(self.hosts, address)
            peers.wait_for(f"{address} to serve", lambda: run("sh", "-c", f"{command} ls /").returncode == 0, 60)

    def stop(self):
        if self.process.poll() is None:
            self.process.terminate()
            self.output += self.process.communicate(timeout=60)[0]

    def run_shell(self, command):
        return run("sh", "-c", f"{self.shell} {command}")

    def run_java(self, command, options=None):
        return run("sh", "-c", f"{' '.join(peers.JAVA)} {self.java if options is None else options} "
                               f"org.apache.zookeeper.ZooKeeperMain -server {self.hosts} {command}")

    def run_python(self, statement):
        return run(sys.executable, "-W", "ignore", "-c", f"{self.python}\n{statement}\nzk.stop()")


class LabTest(unittest.TestCase):
    def check_clients(self, lab, identity):
        """Each client must have the lab user's identity to read the znode that Java creates."""
        self.assertIn("Created /java", lab.run_java(f"create /java from-java {identity}:cdrwa").stdout)
        self.assertIn("b'from-java'", lab.run_python("print(zk.get('/java')[0]); zk.set('/java', b'from-python')").stdout)
        self.assertEqual(lab.run_shell("get /java").stdout, "from-python\n")

    def check_refused(self, lab, expected, context=None):
        """Each server must respond to a write without a login with the error code `expected`, or disconnect if it is None."""
        for address in lab.hosts.split(","):
            self.assertEqual(result_of_a_write(int(address.split(":")[1]), context), expected)
        self.assertNotIn("intruder", lab.run_shell("ls /").stdout)

    def check_superuser(self, lab, directory, stranger):
        self.assertEqual(lab.run_shell(f"create /locked hidden {stranger}:cdrwa").returncode, 0)
        self.assertNotIn("hidden", lab.run_shell("get /locked").stdout)
        admin = run(peers.VIV, "ensemble", "client-settings", "--dir", directory, "--user", "admin", "--for", "shell").stdout
        self.assertEqual(run("sh", "-c", f"{admin.strip()} get /locked").stdout, "hidden\n")


class BothFeatures(LabTest):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory(prefix="vivarium-secure-lab-")
        cls.addClassCleanup(folder.cleanup)
        cls.directory = pathlib.Path(folder.name) / "Jo's $lab 实验"  # Every kind of client must quote this.
        cls.lab = Lab(cls.addClassCleanup, "--tls", "--sasl", "--processes", "--dir", cls.directory)
        cls.status = json.loads(cls.ensemble("status", "--json").stdout)
        cls.client = cls.status["client"]

    @classmethod
    def ensemble(cls, *words):
        return run(peers.VIV, "ensemble", *words, "--dir", cls.directory)

    def test_the_printed_settings_work(self):
        self.check_clients(self.lab, "sasl:client")

    def test_the_subcommand_and_json_repeat_the_settings(self):
        for kind in ("shell", "java", "python"):
            self.assertEqual(self.ensemble("client-settings", "--for", kind).stdout, getattr(self.lab, kind) + "\n")
            self.assertEqual(self.client[kind], getattr(self.lab, kind))
        self.assertEqual(json.loads(self.ensemble("client-settings", "--json").stdout), self.client)

    def test_a_client_needs_both_features(self):
        self.check_refused(self.lab, None)
        self.check_refused(self.lab, None, tls_context(self.client["trustStore"]))
        self.check_refused(self.lab, LOGIN_REQUIRED, tls_context(self.client["trustStore"], self.client["keyStore"]))
        refused = run(peers.VIV, "shell", "-server", self.lab.hosts, "--trust", self.client["trustStore"],
                      "--cert", self.client["keyStore"], "create", "/intruder")
        self.assertIn("requires SASL authentication", refused.stdout)
        without_sasl = self.lab.run_java("create /intruder", f"{self.lab.java} -Dzookeeper.sasl.client=false")
        self.assertIn("Session closed because client failed to authenticate", without_sasl.stdout)
        self.assertNotIn("intruder", self.lab.run_shell("ls /").stdout)

    def test_the_superuser_is_not_bound_by_acls(self):
        self.check_superuser(self.lab, self.directory, "sasl:somebody")

    def test_secrets_stay_in_private_files(self):
        credentials = pathlib.Path(self.client["passwordFile"]).parent
        for path in (credentials, *credentials.iterdir()):
            self.assertEqual(path.stat().st_mode & 0o077, 0, path)
        secrets = set(re.findall(r'="([0-9a-f]{32})"', (credentials / "server.jaas").read_text()))
        self.assertEqual(len(secrets), 3)
        shown = [self.lab.output, json.dumps(self.status), self.ensemble("status").stdout, self.ensemble("client-settings").stdout,
                 *(path.read_text() for path in self.directory.glob("server*/zoo.cfg"))]
        for children in pathlib.Path(f"/proc/{self.lab.process.pid}/task").glob("*/children"):
            shown += [pathlib.Path(f"/proc/{child}/cmdline").read_text() for child in children.read_text().split()]
        for secret in (*secrets, "PRIVATE KEY"):
            self.assertNotIn(secret, "\n".join(shown))


class OneFeature(LabTest):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="vivarium-secure-lab-")
        self.addCleanup(folder.cleanup)
        self.directory = pathlib.Path(folder.name) / "lab 2"

    def test_tls(self):
        lab = Lab(self.addCleanup, "--tls", "--dir", self.directory)
        self.check_clients(lab, "x509:CN=client")
        self.check_refused(lab, None)
        self.check_refused(lab, None, tls_context(self.directory / "viv-credentials/ca.pem"))
        self.check_superuser(lab, self.directory, "x509:CN=somebody")
        status = json.loads(run(peers.VIV, "ensemble", "status", "--json", "--dir", self.directory).stdout)
        port, client = status["servers"][0]["electionPort"], status["client"]
        self.assertTrue(gets_a_vote(port, client["trustStore"], self.directory / "viv-credentials/server.pem"))
        self.assertFalse(gets_a_vote(port, client["trustStore"], client["keyStore"]))
        lab.stop()
        self.assertIn(lab.shell, run(peers.VIV, "ensemble", "client-settings", "--dir", self.directory).stdout)
        refused = run(peers.VIV, "ensemble", "up", "--tls", "--sasl", "--dir", self.directory)
        self.assertEqual(refused.returncode, 1)
        self.assertRegex(refused.stdout, "^--sasl: .* is not secured with SASL")

    def test_sasl_in_memory(self):
        lab = Lab(self.addCleanup, "--sasl", "--memory")
        self.check_clients(lab, "sasl:client")
        self.check_refused(lab, LOGIN_REQUIRED)


if __name__ == "__main__":
    unittest.main(verbosity=2)
