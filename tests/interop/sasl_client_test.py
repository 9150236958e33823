#!/usr/bin/env python3
"""Vivarium's clients log in to Apache's servers with DIGEST-MD5 and Kerberos, and name each failure.

No output of any client may contain the password. sasl_client.cpp runs the diagnosis, the C++ library and an SSH tunnel.
"""
import json
import os
import pathlib
import struct
import subprocess
import unittest

import peers
from kdc import Kdc
from proxy import Proxy

HELPER = os.environ.get("SASL_CLIENT", str(pathlib.Path(peers.VIV).with_name("sasl_client")))
PASSWORD, WRONG_PASSWORD = "pässword-s3cret", "wrong-s3cret"
DIGEST = "org.apache.zookeeper.server.auth.DigestLoginModule required"
PROVIDER = "-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"
REQUIRED = "-Dzookeeper.sessionRequireClientSASLAuth=true"
SASL_OP = 102


def digest_client(password):
    return f'Client {{ {DIGEST} username="alice" password="{password}"; }};\n'


def operations(sent):
    """Returns the operation of each request that a client has sent after its handshake."""
    found, at = [], 4 + struct.unpack_from(">i", sent)[0]
    while at < len(sent):
        length, _, op = struct.unpack_from(">iii", sent, at)
        found.append(op)
        at += 4 + length
    return found


class SaslClient(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.kdc = Kdc()
        cls.addClassCleanup(cls.kdc.close)
        cls.digest = cls.write("digest.conf", digest_client(PASSWORD))
        cls.wrong = cls.write("wrong.conf", digest_client(WRONG_PASSWORD))
        cls.keytab = cls.write("keytab.conf", cls.kdc.jaas("Client", "bob"))
        cls.cached = cls.write("cached.conf", "Client { com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true; };")
        users = cls.write("users.conf", f'Server {{ {DIGEST} user_alice="{PASSWORD}"; }};')
        service = cls.write("service.conf", cls.kdc.jaas("Server", "zookeeper/localhost"))

        def start(jaas, *java, count=1):
            options = [f"-Djava.security.auth.login.config={jaas}", PROVIDER, "-Dzookeeper.fips-mode=false"] if jaas else []
            ensemble = peers.Ensemble(["apache"] * count, java=[*options, *cls.kdc.java_options, *java],
                                      extra="localSessionsEnabled=true\n" * (count > 1))  # Read-only mode needs them.
            cls.addClassCleanup(ensemble.__exit__, None)
            ensemble.servers[0].start()
            return ensemble.servers[0]
        cls.digest_server = start(users, REQUIRED)
        cls.kerberos_server = start(service, REQUIRED)
        cls.plain_server = start(None)
        cls.fips_server = start(users, "-Dzookeeper.fips-mode=true")
        # It is the only running member of three, and it admits clients whose login has failed.
        cls.read_only_server = start(users, "-Dreadonlymode.enabled=true", "-Dzookeeper.allowSaslFailedClients=true", count=3)
        for server in (cls.digest_server, cls.kerberos_server, cls.plain_server, cls.fips_server, cls.read_only_server):
            peers.wait_for(f"{server} to serve", server.mode)

    @classmethod
    def write(cls, name, text):
        path = cls.kdc.folder / name
        path.write_text(text, encoding="utf-8")
        return str(path)

    def variables(self, cache=None, **more):
        return {**os.environ, **self.kdc.environment(cache), **more}

    def run_program(self, *command, status=0, **variables):
        done = subprocess.run(command, env=self.variables(**variables), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, encoding="utf-8", timeout=120)
        self.assertNotIn("s3cret", done.stdout)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    def viv(self, command, server, jaas, *words, **more):
        port = server if isinstance(server, int) else server.client_port
        return self.run_program(peers.VIV, command, "--server", f"localhost:{port}", *(["--jaas", jaas] if jaas else []), *words, **more)

    def helper(self, mode, server, jaas, *words, **more):
        return self.run_program(HELPER, mode, f"localhost:{server.client_port}", jaas or "", *words, **more)

    def diagnose(self, server, jaas, **more):
        """Returns the outcome, the result and the advice of the authentication step, as one text."""
        steps = [line.split("\t", 1)[1] for line in self.helper("diagnose", server, jaas, **more).splitlines()]
        session, authentication, read = steps[-3:]
        self.assertRegex(session, "^fine")
        self.assertRegex(read, "^fine" if authentication.startswith("fine") else "^skipped")
        return authentication

    def assert_refused(self, server, jaas, message, diagnosis, **more):
        """The shell fails after one connection, having sent nothing but SASL tokens, and the diagnosis names the cause."""
        proxy = Proxy(server.client_port)
        output = self.viv("shell", proxy.port, jaas, "-r", "ls", "/", status=1, **more)
        self.assertIn("KeeperErrorCode = AuthFailed", output)
        self.assertIn(message, output)
        self.assertEqual(len(proxy.connections), 1)
        self.assertLessEqual(set(operations(proxy.connections[0][0])), {SASL_OP})
        if diagnosis:
            self.assertRegex(self.diagnose(server, jaas, **more), f"^failed\t.*{diagnosis}.*\t.+")

    def shell_session(self, port, jaas):
        shell = subprocess.Popen([peers.VIV, "shell", "--server", f"localhost:{port}", "--jaas", jaas], env=self.variables(),
                                 stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, bufsize=1)
        self.addCleanup(shell.wait)
        self.addCleanup(shell.kill)
        return shell

    def test_each_kind_of_credentials_gives_its_identity(self):
        cache = self.kdc.cache("carol")
        for server, jaas, name in ((self.digest_server, self.digest, "alice"), (self.kerberos_server, self.keytab, "bob"),
                                   (self.kerberos_server, self.cached, "carol")):
            with self.subTest(name):
                self.assertIn(f"sasl: {name}", self.viv("shell", server, jaas, "whoami", cache=cache))
                self.assertRegex(self.diagnose(server, jaas, cache=cache), "^fine\tlogged in")
                self.assertIn("zookeeper", self.helper("library", server, jaas, cache=cache).split())

    def test_the_variables_and_the_client_configuration_of_zkcli_apply(self):
        flags = f"-Djava.security.auth.login.config={self.digest}"
        for name in ("CLIENT_JVMFLAGS", "KAFKA_OPTS"):
            self.assertIn("sasl: alice", self.viv("shell", self.digest_server, None, "whoami", **{name: flags}))
        jaas = self.write("other.conf", digest_client(PASSWORD) + self.kdc.jaas("Other", "bob"))
        properties = self.write("client.properties", f"java.security.auth.login.config={jaas}\nzookeeper.sasl.clientconfig=Other\n"
                                                     "zookeeper.server.principal=zookeeper/localhost\n")
        output = self.run_program(peers.VIV, "shell", "-server", self.kerberos_server.address,
                                  "-client-configuration", properties, "whoami")
        self.assertIn("sasl: bob", output)
        self.assertIn("no-such-file", self.viv("shell", self.digest_server, "no-such-file", "ls", "/", status=2))
        self.assertIn("empty", self.viv("shell", self.digest_server, None, "--jaas", "", "ls", "/", status=2))

    def test_a_session_logs_in_again_and_keeps_its_watches(self):
        for server, jaas in ((self.digest_server, self.digest), (self.kerberos_server, self.keytab)):
            with self.subTest(jaas):
                proxy = Proxy(server.client_port)
                shell = self.shell_session(proxy.port, jaas)
                shell.stdin.write("create -e /mine first auth::cdrwa\nget -w /mine\n")
                self.assertEqual([shell.stdout.readline(), shell.stdout.readline()], ["Created /mine\n", "first\n"])
                proxy.cut()
                peers.wait_for("the watch to be restored",
                               lambda: len(proxy.connections) == 2 and 101 in operations(proxy.connections[1][0]))
                self.viv("shell", server, jaas, "set", "/mine", "second")
                output, _ = shell.communicate("sync /mine\nget /mine\n", timeout=120)
                self.assertIn("type:NodeDataChanged path:/mine", output)
                self.assertIn("second", output)

    def test_kerberos_works_through_an_ssh_tunnel(self):
        self.assertIn("sasl: bob", self.helper("tunnel", self.kerberos_server, self.keytab, str(self.kdc.folder / "ssh")))

    def test_a_read_only_server_accepts_a_login(self):
        self.assertIn("sasl: alice", self.viv("shell", self.read_only_server, self.digest, "-r", "whoami"))

    def test_health_logs_in_and_reports_a_failed_login(self):
        def report(jaas):
            done = subprocess.run([peers.VIV, "health", "--server", self.digest_server.address, "--jaas", jaas,
                                   "--interval", "0.1", "--json"],
                                  env=self.variables(), capture_output=True, text=True, timeout=120)
            self.assertNotIn("s3cret", done.stdout + done.stderr)
            self.assertIn(done.returncode, (0, 4), done.stderr)
            return json.dumps(json.loads(done.stdout))
        self.assertNotIn("has no session", report(self.digest))
        self.assertRegex(report(self.wrong), '"login-rejected", "severity": "warning".*rejected the SASL login of user alice')

    def test_health_is_inconclusive_without_a_required_login(self):
        self.assertIn("has no session", self.viv("health", self.digest_server, None, "--interval", "0.1", "--verbose", status=5))

    def test_the_benchmarks_log_in(self):
        small = ("--sessions", "2", "--keys", "5", "--rounds", "1", "--seconds", "0.05", "--warm-up", "0")
        self.viv("bench", self.digest_server, self.digest, *small)
        self.viv("bench", self.kerberos_server, self.keytab, *small)
        self.viv("bench", self.digest_server, self.digest, "outage", "--seconds", "0.05")
        self.viv("bench", self.digest_server, self.digest, "nodes", "--count", "5", "--sessions", "1")
        self.assertIn("rejected the SASL login", self.viv("bench", self.digest_server, self.wrong, *small, status=1))
        self.assertIn("requires SASL", self.viv("bench", self.digest_server, None, *small, status=1))

    def test_a_server_that_requires_sasl(self):
        for server, mechanism in ((self.digest_server, "DIGEST-MD5"), (self.kerberos_server, "Kerberos")):
            proxy = Proxy(server.client_port)
            error = json.loads(self.viv("shell", proxy.port, None, "--json", "ls", "/", status=1))
            self.assertEqual(error["error"], "SessionClosedRequireSaslAuth")
            self.assertIn("requires SASL", error["message"])
            self.assertEqual(len(proxy.connections), 1)
            self.assertIn(f"requires SASL authentication, and uses {mechanism}", self.diagnose(server, None))
        self.assertRegex(self.helper("library", self.digest_server, None, status=1), "^-124 .*requires SASL")

    def test_a_wrong_password(self):
        self.assert_refused(self.digest_server, self.wrong, "user alice; check the user name", "rejected the user name or the password")
        self.assert_refused(self.read_only_server, self.wrong, "user alice; check the user name", None)
        self.assertRegex(self.helper("library", self.digest_server, self.wrong, status=1), "^-115 .*rejected the SASL login")

    def test_a_server_without_sasl(self):
        self.assert_refused(self.plain_server, self.digest, "has no SASL", "has no SASL, or FIPS mode")
        self.assert_refused(self.plain_server, self.keytab, "has no SASL", "has no SASL")

    def test_a_server_with_the_other_mechanism(self):
        self.assert_refused(self.kerberos_server, self.digest, "log in with Kerberos", "the server uses Kerberos, or")
        self.assert_refused(self.digest_server, self.keytab, "uses DIGEST-MD5, not Kerberos", "the server uses DIGEST-MD5, but")

    def test_a_server_in_fips_mode(self):
        if peers.APACHE >= (3, 9, 6):
            self.assert_refused(self.fips_server, self.digest, "fips-mode=false", "FIPS mode disables DIGEST-MD5")
        else:
            self.viv("shell", self.fips_server.client_port, self.digest, "ls", "/")

    def test_no_ticket(self):
        self.assert_refused(self.kerberos_server, self.cached, "kinit", "no valid Kerberos ticket")

    def test_a_service_principal_that_the_kdc_does_not_know(self):
        self.assert_refused(self.kerberos_server, self.keytab, "zk/localhost", "service principal zk/localhost",
                            CLIENT_JVMFLAGS="-Dzookeeper.sasl.client.username=zk")

    def test_the_principal_of_another_service(self):
        self.kdc.add("zookeeper/elsewhere")
        self.assert_refused(self.kerberos_server, self.keytab, "rejected the Kerberos ticket for the service principal zookeeper/elsewhere",
                            "service principal",
                            CLIENT_JVMFLAGS="-Dzookeeper.server.principal=zookeeper/elsewhere")

    def test_clock_skew(self):
        # The header of a ticket cache stores the offset that the client adds to its clock.
        cache = self.kdc.cache("carol")
        data = cache.read_bytes()
        rest = data[4 + struct.unpack_from(">H", data, 2)[0]:]
        cache.write_bytes(data[:2] + struct.pack(">HHHii", 12, 1, 8, 1200, 0) + rest)
        self.assert_refused(self.kerberos_server, self.cached, "clocks", "clocks", cache=cache)

    def test_an_unreachable_kdc_is_retried(self):
        proxy = Proxy(self.kerberos_server.client_port)
        self.kdc.stop()
        try:
            self.assertRegex(self.diagnose(self.kerberos_server, self.keytab), "^failed\t.*KDC cannot be reached.*\t.+")
            shell = self.shell_session(proxy.port, self.keytab)
            peers.wait_for("a second attempt", lambda: len(proxy.connections) > 1)
        finally:
            self.kdc.start()
        self.assertIn("sasl: bob", shell.communicate("whoami\n", timeout=120)[0])


if __name__ == "__main__":
    unittest.main()
