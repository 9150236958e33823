"""TLS: our client to Apache's server, kazoo and Apache's shell to ours, and the names that certificates give their owners
on either server."""
import http.client
import os
import pathlib
import re
import shutil
import socket
import ssl
import struct
import subprocess
import tempfile
import unittest

from kazoo.client import KazooClient

import peers
import stores
from certificates import Authority
from raw import Stream, text

VIV = os.path.abspath(peers.VIV)
NETTY = ["-Dzookeeper.serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory"]
# What stands in a certificate; the two servers must make the same identity of it.
SUBJECTS = [
    (("CN", "jo"),),
    (("C", "DE"), ("ST", "Some, State"), ("O", "Acme #1"), ("+OU", "x"), ("CN", "jo")),
    (("DC", "org"), ("DC", "example"), ("UID", "u1"), ("CN", "Jürgen \"q\"")),
    (("emailAddress", "a@b.c"), ("serialNumber", "77"), ("CN", "a+b=c<d>e;f\\g")),
    (("street", "One way"), ("L", "There"), ("SN", "Doe"), ("CN", "#leads")),
]


class TlsStream(Stream):
    def __init__(self, port, authority, certificate):
        super().__init__(port)
        context = ssl.create_default_context(cafile=authority.certificate)
        context.load_cert_chain(certificate)
        self.socket = context.wrap_socket(self.socket, server_hostname="localhost")
        self.send(struct.pack(">iqiqi", 0, 0, 10000, 0, 16) + bytes(16) + b"\0")
        self.receive()

    def request(self, xid, op, body):
        self.send(struct.pack(">ii", xid, op) + body)
        answer = self.receive()
        return struct.unpack(">i", answer[12:16])[0], answer[16:]

    def own_acl(self, path):
        """The ACL of a znode that is made for its creator alone."""
        acl = struct.pack(">ii", 1, 31) + text("auth") + text("")
        error, _ = self.request(1, 1, text(path) + struct.pack(">i", 0) + acl + struct.pack(">i", 0))
        return self.request(2, 6, text(path))[1] if error == 0 else error


class Tls(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp(prefix="vivarium-tls-"))
        cls.authority = Authority(cls.folder / "ours")
        cls.stranger = Authority(cls.folder / "other", "Another authority")
        cls.own = cls.authority.issue("server")
        cls.client = cls.authority.issue("client", (("O", "Acme"), ("CN", "jo")), "")

    @classmethod
    def tearDownClass(cls):
        shutil.rmtree(cls.folder, ignore_errors=True)

    def server(self, kind, extra="", own=None, trust=None):
        port = peers.free_ports(1)[0]
        config = (f"secureClientPort={port}\nsecureClientPortAddress=127.0.0.1\nssl.keyStore.location={own or self.own}\n"
                  f"ssl.trustStore.location={trust or self.authority.certificate}\n{extra}")
        ensemble = peers.Ensemble([kind], extra=config, java=NETTY)
        self.addCleanup(ensemble.__exit__, None)
        ensemble.start()
        peers.wait_for("the secure port", lambda: socket.create_connection(("127.0.0.1", port), timeout=5).close() is None)
        return ensemble, port

    def shell(self, port, *words, configuration=None, host="127.0.0.1"):
        if configuration is None:
            words = ("--trust", self.authority.certificate, "--cert", self.client, *words)
        else:
            file = self.folder / f"client-{port}.properties"
            file.write_text("".join(f"zookeeper.{key}={value}\n" for key, value in configuration.items()))
            words = ("-client-configuration", file, *words)
        return subprocess.run([VIV, "shell", "-server", f"{host}:{port}", *map(str, words)], capture_output=True, text=True,
                              timeout=60)

    def configuration(self, **changes):
        return {"client.secure": "true", "clientCnxnSocket": "org.apache.zookeeper.ClientCnxnSocketNetty",
                "ssl.keyStore.location": self.client, "ssl.trustStore.location": self.authority.certificate,
                **{key.replace("_", "."): value for key, value in changes.items()}}

    def check_shell(self, port):
        for host in ("127.0.0.1", "localhost"):
            self.assertEqual(self.shell(port, "create", f"/by-{host}", "value", host=host).returncode, 0)
        self.assertIn("value", self.shell(port, "get", "/by-localhost", configuration=self.configuration()).stdout)
        wrong = self.shell(port, "ls", "/", configuration=self.configuration(ssl_trustStore_location=self.stranger.certificate))
        self.assertEqual(wrong.returncode, 3, wrong)
        self.assertIn("was not issued by a certificate authority in ssl.trustStore.location", wrong.stderr)
        health = subprocess.run([VIV, "health", "-server", f"127.0.0.1:{port}", "--interval", "0.25", "--trust", self.stranger.certificate],
                                capture_output=True, text=True, timeout=60)
        self.assertIn(" NO_ACCESS ", health.stdout)
        self.assertIn("--trust", health.stdout)
        self.assertNotIn("ssl.trustStore", health.stdout + health.stderr)
        for command in (["ls", "/"], ["srvr"]):
            untrusted = subprocess.run([VIV, "shell", "-server", f"127.0.0.1:{port}", "--tls", *command], capture_output=True, text=True,
                                       timeout=60)
            self.assertIn("set --trust to", untrusted.stderr)
        unknown = self.shell(port, "ls", "/", configuration=self.configuration(ssl_keyStore_location=self.stranger.issue("unknown")))
        self.assertEqual(unknown.returncode, 3, unknown)
        self.assertIn("rejected our certificate", unknown.stderr)

    def test_our_shell_and_apaches_server(self):
        _, port = self.server("apache")
        self.check_shell(port)

    def test_our_shell_and_apaches_server_over_tls_1_3(self):
        _, port = self.server("apache", "ssl.protocol=TLSv1.3\nssl.enabledProtocols=TLSv1.3\nssl.ciphersuites=TLS_AES_256_GCM_SHA384\n")
        self.assertEqual(self.shell(port, "create", "/a", "x").returncode, 0)
        older = self.shell(port, "ls", "/", configuration=self.configuration(ssl_enabledProtocols="TLSv1.2"))
        self.assertEqual(older.returncode, 3, older)
        self.assertIn("none of the enabled TLS versions", older.stderr)

    def test_our_shell_and_our_server(self):
        _, port = self.server("vivarium")
        self.check_shell(port)

    def test_our_shell_takes_tls_from_client_jvmflags(self):
        _, port = self.server("vivarium")
        flags = " ".join(f"-Dzookeeper.{key}={value}" for key, value in self.configuration().items())
        shell = subprocess.run([VIV, "shell", "-server", f"127.0.0.1:{port}", "whoami"], capture_output=True, text=True,
                               timeout=60, env={**os.environ, "CLIENT_JVMFLAGS": flags})
        self.assertIn("x509", shell.stdout, shell.stderr)

    def test_the_status_of_a_server_that_speaks_nothing_but_tls(self):
        ensemble, port = self.server("vivarium")
        server = ensemble.servers[0]
        server.stop()
        server.config.write_text(re.sub(r"(?m)^clientPort.*\n", "", server.config.read_text()))
        server.start()

        def status():
            return subprocess.run([VIV, "server", "status", server.config], capture_output=True, text=True, timeout=60)
        peers.wait_for("it to be found", lambda: status().returncode == 0, 60)
        self.assertRegex(status().stdout, rf"(?s){port}.*Mode: standalone")

    def test_an_expired_certificate(self):
        expired = self.authority.issue("expired", until=["-days", "0"])
        for kind in ("apache", "vivarium"):
            _, port = self.server(kind, own=expired)
            refused = self.shell(port, "ls", "/")
            self.assertEqual(refused.returncode, 3, refused)
            self.assertIn("has expired", refused.stderr)

    def test_kazoo_and_our_server(self):
        ensemble, port = self.server("vivarium")
        key, certificate = self.client.with_suffix(".key"), self.client.with_suffix(".crt")
        zk = KazooClient(f"127.0.0.1:{port}", use_ssl=True, ca=str(self.authority.certificate), certfile=str(certificate),
                         keyfile=str(key), verify_certs=True)
        self.addCleanup(zk.close)
        self.addCleanup(zk.stop)
        zk.start(timeout=30)
        value = os.urandom(900_000)
        zk.create("/kazoo", value, ephemeral=True)
        self.assertEqual(zk.get("/kazoo")[0], value)
        plain = KazooClient(ensemble.servers[0].address)
        self.addCleanup(plain.close)
        self.addCleanup(plain.stop)
        plain.start(timeout=30)
        self.assertEqual(plain.get("/kazoo")[0], value)

    def test_apaches_shell_and_our_server(self):
        for protocols in ("TLSv1.2", "TLSv1.3"):
            _, port = self.server("vivarium", f"ssl.enabledProtocols={protocols}\n")
            properties = self.configuration(ssl_protocol=protocols, ssl_enabledProtocols=protocols)
            if protocols == "TLSv1.3":
                properties["ssl.ciphersuites"] = "TLS_AES_128_GCM_SHA256"
            shell = subprocess.run(
                [*peers.JAVA, "-cp", peers.JAVA_CLASSPATH, *(f"-Dzookeeper.{key}={value}" for key, value in properties.items()),
                 "org.apache.zookeeper.ZooKeeperMain", "-server", f"localhost:{port}", "create", "/by-java", "value"],
                capture_output=True, text=True, timeout=60)
            self.assertIn("Created /by-java", shell.stdout + shell.stderr)

    def test_jks_stores_in_both_directions(self):
        own = stores.key_store(self.own, self.folder / "server.jks")
        client = stores.key_store(self.client, self.folder / "client.jks", password="another")
        trust = stores.trust_store(self.authority.certificate, self.folder / "trust.jks")
        extra = f"ssl.keyStore.password={stores.PASSWORD}\nssl.trustStore.password={stores.PASSWORD}\n"
        properties = self.configuration(ssl_keyStore_location=client, ssl_keyStore_password="another",
                                        ssl_trustStore_location=trust, ssl_trustStore_password=stores.PASSWORD)
        _, port = self.server("apache", extra, own, trust)
        self.assertIn("x509: CN=jo,O=Acme", self.shell(port, "whoami", configuration=properties).stdout)
        _, port = self.server("vivarium", extra, own, trust)
        shell = subprocess.run(
            [*peers.JAVA, "-cp", peers.JAVA_CLASSPATH, *(f"-Dzookeeper.{key}={value}" for key, value in properties.items()),
             "org.apache.zookeeper.ZooKeeperMain", "-server", f"localhost:{port}", "whoami"],
            capture_output=True, text=True, timeout=60)
        self.assertIn("x509: CN=jo,O=Acme", shell.stdout + shell.stderr)
        stranger = self.configuration(ssl_keyStore_location=self.stranger.issue("unknown"), ssl_trustStore_location=trust)
        self.assertIn("rejected our certificate", self.shell(port, "ls", "/", configuration=stranger).stderr)

    def test_both_servers_choose_the_same_key_and_trust_the_same_clients(self):
        """One file is both stores. It has an expired key, a valid key with its authority, and another, trusted authority."""
        chain = self.folder / "chain.pem"
        chain.write_text(self.own.read_text() + self.authority.certificate.read_text())
        expired, friend = self.authority.issue("old", until=["-days", "0"]), self.stranger.issue("friend")
        for kind, name in (("PKCS12", "both.p12"), ("JKS", "both.jks")):
            store = stores.key_store(expired, self.folder / name, kind, alias="expired")
            stores.key_store(chain, store, kind)
            stores.trust_store(self.stranger.certificate, store, kind)
            for server in ("apache", "vivarium"):
                with self.subTest(kind=kind, server=server):
                    passwords = f"ssl.keyStore.password={stores.PASSWORD}\nssl.trustStore.password={stores.PASSWORD}\n"
                    _, port = self.server(server, passwords, store, store)
                    admitted, rejected = (self.shell(port, "whoami", configuration=self.configuration(ssl_keyStore_location=key))
                                          for key in (friend, self.client))
                    self.assertIn("x509: CN=localhost", admitted.stdout, admitted.stderr)
                    self.assertIn("rejected our certificate", rejected.stderr, rejected.stdout)

    def test_both_servers_accept_the_suites_that_only_java_knows(self):
        suites = ("TLS_EMPTY_RENEGOTIATION_INFO_SCSV,SSL_RSA_WITH_3DES_EDE_CBC_SHA,TLS_ECDH_ECDSA_WITH_AES_128_GCM_SHA256,"
                  "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384")
        for kind in ("apache", "vivarium"):
            _, port = self.server(kind, f"ssl.enabledProtocols=TLSv1.2\nssl.ciphersuites={suites}\n")
            self.assertEqual(TlsStream(port, self.authority, self.client).socket.cipher()[0], "ECDHE-ECDSA-AES256-GCM-SHA384")
            shell = self.shell(port, "whoami", configuration=self.configuration(ssl_ciphersuites=suites))
            self.assertIn("x509", shell.stdout, shell.stderr)

    def admin_response(self, port, secure, certificate=None):
        """Returns the status and the HSTS header of ruok, or None if the request is refused."""
        context = ssl.create_default_context(cafile=self.authority.certificate)
        if certificate:
            context.load_cert_chain(certificate)
        connection = (http.client.HTTPSConnection("localhost", port, timeout=60, context=context) if secure else
                      http.client.HTTPConnection("localhost", port, timeout=60))
        try:
            for _ in range(2):  # The connection stays usable.
                connection.request("GET", "/commands/ruok")
                response = connection.getresponse()
                self.assertIn(b'"ruok"', response.read())
            return response.status, response.getheader("Strict-Transport-Security")
        except (ssl.SSLError, ConnectionError, http.client.BadStatusLine):
            return None
        finally:
            connection.close()

    def test_both_admin_servers_admit_the_same_https_clients(self):
        plain, secure = (200, None), (200, "max-age=86400; includeSubDomains")
        unknown = self.stranger.issue("unknown")
        # The results for HTTP, and for HTTPS without a certificate, with an untrusted one and with a trusted one.
        for switches, expected in ((("portUnification",), [plain, secure, secure, secure]),
                                   (("portUnification", "forceHttps", "needClientAuth"), [None, None, None, secure])):
            for kind in ("apache", "vivarium"):
                # Apache ZooKeeper 3.8 ignores admin.needClientAuth.
                older = kind == "apache" and peers.APACHE < (3, 9) and "needClientAuth" in switches
                port = peers.free_ports(1)[0]
                config = (f"admin.enableServer=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort={port}\n"
                          f"ssl.quorum.keyStore.location={self.own}\nssl.quorum.trustStore.location={self.authority.certificate}\n"
                          + "".join(f"admin.{switch}=true\n" for switch in switches))
                with self.subTest(kind=kind, switches=switches), peers.Ensemble([kind], extra=config) as ensemble:
                    ensemble.start()
                    peers.wait_for("the AdminServer", lambda: self.admin_response(port, True, self.client), 60)
                    found = [self.admin_response(port, True, certificate) for certificate in (None, unknown, self.client)]
                    self.assertEqual([self.admin_response(port, False), *found], [None, secure, secure, secure] if older else expected)

    def test_both_servers_make_the_same_name_of_a_certificate(self):
        identities = {}
        certificates = [self.authority.issue(f"name{number}", subject, "") for number, subject in enumerate(SUBJECTS)]
        for kind in ("apache", "vivarium"):
            _, port = self.server(kind)
            identities[kind] = [TlsStream(port, self.authority, certificate).own_acl(f"/n{number}")[:-68]
                                for number, certificate in enumerate(certificates)]
        self.assertEqual(identities["apache"], identities["vivarium"])
        self.assertIn(b"CN=jo,", identities["apache"][1])

    def test_both_servers_take_the_same_ids_for_names(self):
        answers = {}
        for kind in ("apache", "vivarium"):
            _, port = self.server(kind)
            stream = TlsStream(port, self.authority, self.client)
            answers[kind] = {}
            for number, identity in enumerate(["CN=foo", "nonsense", "", "FOO=1", "1.2.3=x", 'cn = a ; o="b,c"', "CN=a,", "CN=",
                                               "emailAddress=a@b", "CN=a+O=b", "DNQ=3,S=5,T=2", "CN=a\\,b", "OID.2.5.4.3=x"]):
                acl = struct.pack(">ii", 1, 31) + text("x509") + text(identity)
                answers[kind][identity] = stream.request(
                    number + 1, 1, text(f"/i{number}") + struct.pack(">i", 0) + acl + struct.pack(">i", 0))[0]
        self.assertEqual(answers["apache"], answers["vivarium"])
        self.assertEqual(sorted(set(answers["apache"].values())), [-114, 0])


if __name__ == "__main__":
    unittest.main(verbosity=2)
