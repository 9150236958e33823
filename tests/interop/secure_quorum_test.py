"""TLS and SASL between servers, in ensembles with a real Apache server and a real KDC.

By default, server 2 of 3 is Apache's. SECURE_QUORUM_FULL=1 also runs the migrations with Apache as server 1 and as server 3,
and the migration to Kerberos.
"""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import peers
from certificates import Authority
from kdc import Kdc
from mixed_test import Writers, zxid
from raw import session_at, text

OURS = peers.OURS
MIXED = (OURS, "apache", OURS)
FULL = os.environ.get("SECURE_QUORUM_FULL") == "1"
LINE_UPS = [MIXED, ("apache", OURS, OURS), (OURS, OURS, "apache")] if FULL else [MIXED]
SYNC, GET_DATA = 9, 4
PASSWORD = "quorum-secret"
SWITCHES = [f"quorum.auth.{name}=true\n" for name in ("enableSasl", "learnerRequireSasl", "serverRequireSasl")]
SASL = "".join(SWITCHES) + "quorum.auth.kerberos.servicePrincipal=zkquorum/_HOST\n"
# Apache 3.8 uses TLS 1.2 unless it is configured otherwise.
TLS_1_3 = "ssl.quorum.protocol=TLSv1.3\nssl.quorum.enabledProtocols=TLSv1.3\nssl.quorum.ciphersuites=TLS_AES_128_GCM_SHA256\n"


def digest_jaas(password=PASSWORD):
    module = "org.apache.zookeeper.server.auth.DigestLoginModule required"
    return (f'QuorumServer {{ {module} user_peer="{password}"; }};\n'
            f'QuorumLearner {{ {module} username="peer" password="{password}"; }};\n')


class SecureQuorum(unittest.TestCase):
    # FIPS mode is the default since 3.9. It forbids DIGEST-MD5, and before 3.9.6 it disables the verification of host names.
    java = ["-Dzookeeper.fips-mode=false"]

    @classmethod
    def setUpClass(cls):
        folder = pathlib.Path(tempfile.mkdtemp(prefix="vivarium-quorum-"))
        cls.addClassCleanup(shutil.rmtree, folder)
        cls.authority = Authority(folder)
        cls.stores = cls.stores_for("member", "DNS:localhost")
        cls.tls = cls.stores + "sslQuorum=true\n"
        cls.kdc = Kdc()
        cls.addClassCleanup(cls.kdc.close)

    @classmethod
    def stores_for(cls, name, alternatives):
        return (f"ssl.quorum.keyStore.location={cls.authority.issue(name, alternatives=alternatives)}\n"
                f"ssl.quorum.trustStore.location={cls.authority.certificate}\n")

    def kerberos_jaas(self, learner="learner/localhost"):
        return self.kdc.jaas("QuorumServer", "zkquorum/localhost") + self.kdc.jaas("QuorumLearner", learner)

    def ensemble(self, kinds, settings="", jaas=""):
        ensemble = peers.Ensemble(kinds, tick_ms=200, init_limit=100, sync_limit=50, extra="forceSync=no\n")
        for server in ensemble.servers:
            server.basic_config = re.sub(r"(?m)^(server\.\d+)=127\.0\.0\.1", r"\1=localhost", server.config.read_text())
            server.environment = self.kdc.environment()
            self.configure(server, settings, jaas)
        return ensemble

    def configure(self, server, settings, jaas=""):
        """Replaces the security settings for the server's next start."""
        server.java = [*self.java, *self.kdc.java_options]
        if jaas:
            (server.folder / "jaas.conf").write_text(jaas)
            login = f"java.security.auth.login.config={server.folder / 'jaas.conf'}"
            server.java.append(f"-D{login}")
            settings += f"{login}\n"
        server.config.write_text(server.basic_config + settings)

    def replicate(self, path, writer, readers):
        """Writes a value that fills many TLS records through one server, and reads it through the others."""
        value = os.urandom(200_000)
        session = session_at(writer, 30000)
        self.assertEqual(session.create(path, value)[0], 0)
        session.close()
        for reader in readers:
            session = session_at(reader, 30000)
            session.request(SYNC, text("/"))
            self.assertTrue(session.get(path) == (0, value), reader)
            session.close()

    def expect_refusal(self, intruder, judge, cause):
        """Starts a server with wrong credentials. The judge logs the cause, and the intruder receives no data."""
        offset = judge.log_size()
        intruder.wipe()
        intruder.start()
        peers.wait_for(f"{cause!r} in the log of {judge}", lambda: re.search(cause, judge.log_since(offset)), 60)
        self.assertIsNone(intruder.mode())
        intruder.kill()
        self.assertEqual(list(intruder.data.glob("version-2/log.*")), [])

    def either_kind_leads(self, settings, jaas, protection, wrong=None):
        """Server 1 has a smaller ID than Apache's server, and server 3 a larger one, so each kind dials and accepts."""
        with self.ensemble(MIXED, settings, jaas) as ensemble:
            first, apache, third = ensemble.servers
            first.start()
            apache.start()
            self.assertIs(ensemble.wait_serving(), apache)
            third.start()
            ensemble.wait_serving()
            self.replicate("/led-by-apache", first, [apache, third])

            peers.wait_for("equal logs", lambda: zxid(third) == zxid(apache))
            first.stop()
            third.stop()
            peers.wait_for("Apache's server to lose its quorum", lambda: apache.mode() is None)
            third.start()
            self.assertIs(ensemble.wait_serving(), third)
            self.replicate("/led-by-vivarium", apache, [third])
            self.assertRegex(third.log_text(), rf"connected to the quorum port of server 2 \({protection}\)")
            self.assertRegex(third.log_text(), rf"accepted a connection to the quorum port from \S+ \({protection}\)")

            if wrong:
                wrong_settings, wrong_jaas, cause = wrong
                self.configure(first, wrong_settings, wrong_jaas)
                self.expect_refusal(first, apache, cause)
            for server in (first, third):
                self.assertNotIn(PASSWORD, server.log_text())

    def test_tls(self):
        elsewhere = self.stores_for("elsewhere", "DNS:other.example") + "sslQuorum=true\n"
        self.either_kind_leads(self.tls + TLS_1_3, "", r"TLSv1\.3", (elsewhere, "", "Failed to verify host"))

    def test_tls_with_apaches_defaults(self):
        """In FIPS mode, Apache 3.9.6 and later verifies an incoming connection only by its IP address."""
        self.java = []
        self.either_kind_leads(self.stores_for("addressed", "DNS:localhost,IP:127.0.0.1") + "sslQuorum=true\n", "", r"TLSv1\.[23]")

    def test_digest(self):
        self.either_kind_leads(SASL, digest_jaas(), "SASL, not encrypted", (SASL, digest_jaas("wrong"), "Failed to authenticate"))

    def test_kerberos(self):
        self.either_kind_leads(SASL, self.kerberos_jaas(), "SASL, not encrypted")

    def test_tls_and_digest(self):
        self.either_kind_leads(self.tls + SASL, digest_jaas(), r"TLSv1\.[23] and SASL")

    def test_tls_and_kerberos(self):
        self.either_kind_leads(self.tls + TLS_1_3 + SASL, self.kerberos_jaas(), r"TLSv1\.3 and SASL")

    def test_kerberos_admits_only_the_hosts_of_members(self):
        """A principal without a host is the case of CVE-2023-44981."""
        with self.ensemble([OURS] * 3, SASL, self.kerberos_jaas()) as ensemble:
            first, second, intruder = ensemble.servers
            first.start()
            second.start()
            ensemble.wait_serving()
            self.replicate("/private", first, [second])
            for name in ("mallory", "learner/other.example"):
                self.configure(intruder, SASL, self.kerberos_jaas(name))
                self.expect_refusal(intruder, second, f"principal {name}@{self.kdc.realm} does not belong to a member")

    def test_an_unusable_keytab_stops_the_server(self):
        for section, name in (("QuorumServer", "zkquorum/localhost"), ("QuorumLearner", "learner/localhost")):
            jaas = self.kerberos_jaas().replace(str(self.kdc.keytab(name)), str(self.kdc.keytab("mallory")))
            with self.ensemble([OURS] * 3, SASL, jaas) as ensemble:
                done = subprocess.run(ensemble[1].command(), env={**os.environ, **self.kdc.environment()},
                                      capture_output=True, text=True, timeout=60)
                self.assertNotEqual(done.returncode, 0)
                self.assertIn(f"The JAAS section {section} cannot be used", done.stdout + done.stderr)

    def migrate(self, stages, jaas, protection):
        """Applies each stage with a rolling restart, while clients write through every server."""
        for kinds in LINE_UPS:
            with self.subTest(kinds=kinds), self.ensemble(kinds) as ensemble:
                session = session_at(ensemble.start(), 30000)
                self.assertEqual(session.create("/load")[0], 0)
                session.close()
                writers = Writers(ensemble.servers)
                self.addCleanup(writers.stopping.set)
                writers.start()
                for settings in stages:
                    for server in ensemble.servers:
                        server.stop()
                        self.configure(server, settings, jaas)
                        server.start()
                        ensemble.wait_serving()
                        writers.go_on(ensemble.servers, 5)
                writers.stop(ensemble.servers)
                for server in ensemble.servers:
                    self.expect_writes(server, writers.acknowledged)
                    if server.kind != "apache":
                        connections = re.findall(r"(?:connected|a connection) to the quorum port .* \((.*)\)", server.log_text())
                        self.assertRegex(connections[-1], protection)

    def expect_writes(self, server, acknowledged):
        """`acknowledged` maps each path to its value, or to None if it was deleted."""
        session = session_at(server, 30000)
        session.request(SYNC, text("/"))
        paths = list(acknowledged)
        for start in range(0, len(paths), 200):
            some = paths[start:start + 200]
            for path, (error, body) in zip(some, session.requests([(GET_DATA, text(path) + b"\0") for path in some])):
                value = None if error else body[4:4 + int.from_bytes(body[:4], "big")]
                self.assertEqual(value, acknowledged[path], f"{path} on {server}")
        session.close()

    def test_migration_to_tls(self):
        both = "portUnification=true\n"
        self.migrate([self.stores + both, self.tls + both, self.tls], "", "^TLSv1")

    def test_migration_to_sasl(self):
        for jaas in [digest_jaas(), self.kerberos_jaas()] if FULL else [digest_jaas()]:
            self.migrate(["".join(SWITCHES[:count]) for count in (1, 2, 3)], jaas, "^SASL")


if __name__ == "__main__":
    unittest.main()
