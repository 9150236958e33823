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

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

import peers

ENVIRONMENT = {**os.environ, "PATH": os.path.dirname(peers.VIV) + os.pathsep + os.environ["PATH"], "LC_ALL": "C.UTF-8",
               "CLASSPATH": peers.JAVA_CLASSPATH}


def run(*command, **options):
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", timeout=90,
                          stdin=subprocess.DEVNULL, env=ENVIRONMENT, **options)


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
        peers.wait_for("the lab to serve", lambda: self.run_shell("ls /").returncode == 0, 60)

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

    def check_refused(self, lab, *options):
        refused = run(peers.VIV, "shell", "-server", lab.hosts, "-timeout", "1000", *options, "create", "/intruder")
        self.assertNotEqual(refused.returncode, 0, refused.stdout)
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
        self.check_refused(self.lab)
        self.check_refused(self.lab, "--jaas", self.client["jaasFile"])
        self.check_refused(self.lab, "--trust", self.client["trustStore"], "--jaas", self.client["jaasFile"])
        self.check_refused(self.lab, "--trust", self.client["trustStore"], "--cert", self.client["keyStore"])
        without_sasl = self.lab.run_java("create /intruder", f"{self.lab.java} -Dzookeeper.sasl.client=false")
        self.assertIn("Session closed because client failed to authenticate", without_sasl.stdout)
        self.assertNotIn("intruder", self.lab.run_shell("ls /").stdout)

    def test_the_superuser_is_not_bound_by_acls(self):
        self.check_superuser(self.lab, self.directory, "sasl:somebody")

    def test_a_client_cannot_pose_as_a_server(self):
        context = ssl.create_default_context(cafile=self.client["trustStore"])
        context.verify_flags |= ssl.VERIFY_X509_STRICT
        context.load_cert_chain(self.client["keyStore"])
        address = b"127.0.0.1:1"
        hello = struct.pack(">qqi", -65536, 99, len(address)) + address
        for wrap in (lambda plain: plain, lambda plain: context.wrap_socket(plain, server_hostname="127.0.0.1")):
            with socket.create_connection(("127.0.0.1", self.status["servers"][0]["electionPort"]), timeout=60) as plain:
                try:
                    with wrap(plain) as connection:
                        connection.sendall(hello)
                        received = connection.recv(4096)
                except (ConnectionError, ssl.SSLEOFError):
                    received = b""
            self.assertIn(received[:1], (b"", b"\x15"))  # The server closes the connection, or sends a TLS alert.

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
        self.check_refused(lab)
        self.check_superuser(lab, self.directory, "x509:CN=somebody")
        lab.stop()
        self.assertIn(lab.shell, run(peers.VIV, "ensemble", "client-settings", "--dir", self.directory).stdout)
        refused = run(peers.VIV, "ensemble", "up", "--tls", "--sasl", "--dir", self.directory)
        self.assertEqual(refused.returncode, 1)
        self.assertRegex(refused.stdout, "^--sasl: .* is not secured with SASL")

    def test_sasl_in_memory(self):
        lab = Lab(self.addCleanup, "--sasl", "--memory")
        self.check_clients(lab, "sasl:client")
        self.check_refused(lab)
        anonymous = KazooClient(lab.hosts)
        self.addCleanup(anonymous.close)
        self.addCleanup(anonymous.stop)
        anonymous.start(timeout=30)
        with self.assertRaises(KazooException):
            anonymous.get_async("/zookeeper").get(timeout=30)


if __name__ == "__main__":
    unittest.main(verbosity=2)
