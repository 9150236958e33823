"""Tests the options, the output and the exit statuses of `viv health` on Apache servers. incidents_test.py tests the findings."""
import json
import os
import pathlib
import random
import signal
import socket
import ssl
import struct
import subprocess
import tempfile
import threading
import unittest
import unittest.mock
import urllib.request

from kazoo.client import KazooClient
from kazoo.security import make_digest_acl

import certificates
import peers
import proxy
import stores
from kdc import Kdc
from seeds import seed_range


def health(servers, *options):
    return subprocess.run([peers.VIV, "health", "-server", servers, "--interval", "0.25", *options],
                          capture_output=True, text=True, timeout=120)


class OnApache(unittest.TestCase):
    """Three servers with Apache's default whitelist. The first one has an AdminServer."""

    @classmethod
    def setUpClass(cls):
        cls.ensemble = peers.Ensemble(["apache"] * 3, extra="reconfigEnabled=true\nskipACL=yes\n")
        cls.addClassCleanup(cls.ensemble.__exit__, None)
        cls.admin_port, = peers.free_ports(1)
        for server in cls.ensemble.servers:
            text = server.config.read_text().replace(peers.WORDS, "").replace("clientPortAddress=127.0.0.1", "")
            text = text.replace(f"clientPort={server.client_port}", "")
            lines = [line + f";127.0.0.1:{cls.ensemble[int(line[7])].client_port}" if line.startswith("server.") else line
                     for line in text.splitlines()]
            if server.sid == 1:
                lines += ["admin.enableServer=true", "admin.serverAddress=127.0.0.1", f"admin.serverPort={cls.admin_port}"]
            server.config.write_text("\n".join(lines) + "\n")
        cls.server_lines = {int(line[7]): line for line in lines if line.startswith("server.")}
        cls.ensemble.start()
        cls.first = cls.ensemble[1].address

    def report(self, status, *options, timeout="30"):
        ran = health(self.first, "--json", "--timeout", timeout, *options)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return json.loads(ran.stdout)

    def test_one_address_and_srvr_are_enough(self):
        report = self.report(0)
        self.assertEqual([(member["id"], member["address"]) for member in report["members"]],
                         [(server.sid, server.address) for server in self.ensemble.servers])
        self.assertEqual(sorted(member["state"] for member in report["members"]), ["FOLLOWING", "FOLLOWING", "LEADING"])
        for member in report["members"]:
            self.assertRegex(member["zxid"], "^0x[0-9a-f]+$")
            self.assertEqual(member["version"], ".".join(map(str, peers.APACHE)))
            self.assertIsInstance(member["znodes"], int)
            self.assertIsNone(member["watches"])
            self.assertIsNotNone(member["requests_per_second"])
        self.assertEqual([report["quorum"][key] for key in ("exists", "voters", "serving", "tolerated")], [True, 3, 3, 1])
        self.assertIn("4lw.commands.whitelist", " ".join(gap["setting"] or "" for gap in report["missing"]))

    def test_the_admin_server_replaces_refused_words_of_its_own_member(self):
        report = self.report(0, "--admin-port", str(self.admin_port))
        self.assertEqual([member["watches"] is not None for member in report["members"]], [True, False, False], report)

    def test_the_members_are_confirmed_by_their_zxids_behind_a_proxy(self):
        ran = health(f"127.0.0.1:{proxy.Proxy(self.ensemble[1].client_port).port}", "--json", "--timeout", "30")
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        self.assertEqual([member["id"] for member in json.loads(ran.stdout)["members"]], [1, 2, 3])

    def test_text_and_html(self):
        file = self.ensemble.folder / "report.html"
        ran = health(self.first, "--timeout", "30", "--report", str(file))
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        self.assertRegex(ran.stdout, rf"(?m)^1 +{self.first} +(LEADING|FOLLOWING) +0x")
        self.assertIn(self.ensemble[3].address, file.read_text())
        self.assertIn("Opening a session took", file.read_text())
        ran = health(self.first, "--report", str(file / "below a file"))
        self.assertEqual((ran.returncode, ran.stderr[:9]), (1, "--report:"))

    def test_the_headline_and_the_table_are_followed_by_at_most_three_lines(self):
        headline, _, notes = health(self.first, "--timeout", "30").stdout.split("\n\n")
        self.assertRegex(headline, r"  Quorum: 3 of 3 voters are serving\. Opening a session took [\d.]+ m?s\.$")
        self.assertLessEqual(len(notes.splitlines()), 3, notes)
        self.assertIn("--verbose", notes)
        self.assertIn("4lw.commands.whitelist", health(self.first, "--timeout", "30", "--verbose").stdout)

    def test_a_frozen_member_is_named(self):
        frozen = next(server for server in self.ensemble.servers[1:] if server.mode() == "follower")
        frozen.freeze()
        self.addCleanup(self.ensemble.wait_serving)
        self.addCleanup(frozen.thaw)
        report = self.report(4, timeout="1.5")
        states = {member["address"]: (member["state"], member["zxid"]) for member in report["members"]}
        self.assertEqual(states[frozen.address], ("NOT_RESPONDING", None))
        self.assertIn(frozen.address, [finding["member"] for finding in report["findings"]])
        for finding in report["findings"]:
            self.assertTrue(finding["id"] and finding["message"] and finding["remedy"], finding)

    def reconfig(self, *arguments):
        subprocess.run([peers.VIV, "shell", "-server", self.first, "reconfig", *arguments], capture_output=True, check=True, timeout=120)

    def test_watch_follows_the_membership_until_it_is_interrupted(self):
        leaving = next(server for server in self.ensemble.servers[1:] if server.mode() == "follower")
        with subprocess.Popen([peers.VIV, "health", "-server", self.first, "--watch", "--json", "--interval", "0.1"],
                              stdout=subprocess.PIPE, text=True) as process:
            def wait_for_members(count):
                peers.wait_for(f"{count} members", lambda: len(json.loads(process.stdout.readline())["members"]) == count, 60)
            try:
                wait_for_members(3)
                self.reconfig("-remove", str(leaving.sid))
                wait_for_members(2)
                self.reconfig("-add", self.server_lines[leaving.sid])
                wait_for_members(3)
            finally:
                process.send_signal(signal.SIGINT)
                process.communicate(timeout=60)
        self.assertEqual(process.returncode, 0)


def enable_admin_server(server, *lines):
    """Returns the port of the server's AdminServer. Call this before the server starts."""
    port, = peers.free_ports(1)
    lines = ["admin.enableServer=true", "admin.serverAddress=127.0.0.1", f"admin.serverPort={port}", *lines]
    server.config.write_text(server.config.read_text().replace("admin.enableServer=false\n", "") + "\n".join(lines) + "\n")
    return port


def viv(*arguments):
    return subprocess.run([peers.VIV, *map(str, arguments)], capture_output=True, text=True, timeout=120)


class AdminServers(unittest.TestCase):
    def test_a_plain_connection_uses_the_https_admin_server_of_apache(self):
        with peers.Ensemble(["apache"], java=["-Dzookeeper.admin.enableServer=true"]) as ensemble:
            server = ensemble[None]
            authority = certificates.Authority(ensemble.folder / "ca")
            store = stores.pkcs12(authority.issue("admin"), ensemble.folder / "admin.p12")
            port = enable_admin_server(server, "admin.forceHttps=true", *(
                f"ssl.quorum.{kind}.{setting}" for kind in ("keyStore", "trustStore")
                for setting in (f"location={store}", f"password={stores.PASSWORD}", "type=PKCS12")))
            server.config.write_text(server.config.read_text().replace(peers.WORDS, ""))
            ensemble.start()

            def admin(*words):
                return viv("shell", "-server", server.address, "admin", "-p", port, *words)
            peers.wait_for("the AdminServer", lambda: admin("-trust", authority.certificate, "ruok").returncode == 0, 60)
            self.assertIn("requires HTTPS", admin("ruok").stderr)
            self.assertIn("certificate", admin("-scheme", "https", "ruok").stderr)
            if peers.APACHE < (3, 9, 4):
                self.assertIn("copy of the server's data directory", admin("-trust", authority.certificate, "snap").stderr)
            ran = health(server.address, "--json", "--timeout", "30", "--admin-port", str(port), "--admin-trust", authority.certificate)
            self.assertIsNotNone(json.loads(ran.stdout)["members"][0]["watches"], ran.stdout)

    def test_snapshots_under_writes_do_not_change_a_vivarium_server(self):
        """Apache 3.9.0 to 3.9.3 applies some transactions twice, so its digests and child counts go wrong."""
        extra = "DigestAuthenticationProvider.superDigest=super:lK75jTNcA+U9vtVEw5vB51mj/w4=\nadmin.rateLimiterIntervalInMS=0\n"
        with peers.Ensemble(["vivarium"] * 3, tick_ms=2000, extra=extra) as ensemble:
            ports = [enable_admin_server(server) for server in ensemble.servers]
            ensemble.start()
            writer = KazooClient(ensemble.connect_string(), timeout=60)
            writer.start(60)
            self.addCleanup(writer.stop)
            writer.create("/queue")
            stop, created, downloads = threading.Event(), [], []

            def write():
                while not stop.is_set():
                    created.extend([each.get(60) for each in [writer.create_async("/queue/n", sequence=True) for _ in range(50)]])
            thread = threading.Thread(target=write)
            thread.start()
            try:
                for number, port in enumerate(ports * 3):
                    before = len(created)
                    peers.wait_for("more writes", lambda before=before: len(created) > before, 60)
                    request = urllib.request.Request(f"http://127.0.0.1:{port}/commands/snapshot",
                                                     headers={"Authorization": "digest super:secret"})
                    with urllib.request.urlopen(request, timeout=60) as response:
                        folder = ensemble.folder / f"download{number}" / "version-2"
                        folder.mkdir(parents=True)
                        (folder / f"snapshot.{response.headers['last_zxid'][2:]}").write_bytes(response.read())
                        downloads.append((folder.parent, int(response.headers["last_zxid"], 16)))
            finally:
                stop.set()
                thread.join()
            czxids = [each.get(60).czxid for each in [writer.exists_async(path) for path in created]]
            writer.stop()
            for folder, zxid in downloads:
                self.assertEqual(len(viv("inspect", "ls", folder, "/queue").stdout.split()), sum(each <= zxid for each in czxids))
            for server in ensemble.servers:
                reader = KazooClient(server.address, timeout=60)
                reader.start(60)
                reader.sync("/queue")
                names, stat = reader.get_children("/queue", include_data=True)
                reader.stop()
                self.assertEqual((len(names), stat.numChildren, stat.cversion), (len(created),) * 3, server)
                self.assertEqual(peers.mntr(server.client_port)["zk_digest_mismatches_count"], "0", server)


class DifferentPasswords(unittest.TestCase):
    def test_a_member_that_rejects_the_password_is_named(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        module = "org.apache.zookeeper.server.auth.DigestLoginModule required"
        for password in ("old", "new"):
            (folder / password).write_text(f'Server {{ {module} user_app="{password}"; }};')
        (folder / "client").write_text(f'Client {{ {module} username="app" password="new"; }};')

        provider = "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n"
        with peers.Ensemble(["apache"] * 2, extra=provider) as ensemble:
            for server, password in zip(ensemble.servers, ("new", "old")):
                server.java = [f"-Djava.security.auth.login.config={folder / password}", "-Dzookeeper.fips-mode=false"]
            ensemble.start()

            ran = health(f"{ensemble[1].address},{ensemble[2].address}", "--json", "--jaas", folder / "client", "--timeout", "30")
            evidence = {each["id"]: each["evidence"] for each in json.loads(ran.stdout)["findings"]}
            self.assertIn(f"{ensemble[2].address} rejected", evidence.get("login-rejected", ""), ran.stdout)

    def test_a_member_with_an_outdated_keytab_is_named(self):
        kdc, service = self.enterContext(Kdc()), "zookeeper/shared"
        (kdc.folder / "old").write_text(kdc.jaas("Server", service).replace("storeKey=true", "storeKey=true isInitiator=false"))
        kdc.change_key(service)
        (kdc.folder / "new").write_text(kdc.jaas("Server", service))
        (kdc.folder / "client").write_text(kdc.jaas("Client", "bob"))
        variables = {**kdc.environment(), "CLIENT_JVMFLAGS": f"-Dzookeeper.server.principal={service}"}

        provider = "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n"
        with peers.Ensemble(["apache"] * 2, extra=provider) as ensemble:
            for server, keys in zip(ensemble.servers, ("new", "old")):
                server.java = [f"-Djava.security.auth.login.config={kdc.folder / keys}", *kdc.java_options]
            ensemble.start()

            for _ in range(4):  # The main session chooses its server at random.
                with unittest.mock.patch.dict(os.environ, variables):
                    ran = health(f"{ensemble[1].address},{ensemble[2].address}", "--json", "--jaas", kdc.folder / "client",
                                 "--timeout", "30")
                evidence = {each["id"]: each["evidence"] for each in json.loads(ran.stdout)["findings"]}
                self.assertIn(f"{ensemble[2].address} rejected the Kerberos ticket for the service principal {service}",
                              evidence.get("login-rejected", ""), ran.stdout)


class BeyondTheFourLetterWords(unittest.TestCase):
    """Apache reveals some things only through its AdminServer."""

    def report(self, servers, *options):
        ran = health(servers, "--json", "--timeout", "30", *options)
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        report = json.loads(ran.stdout)
        return report["members"], " ".join(gap["message"] for gap in report["missing"])

    def enable_admin_server(self, server, host="127.0.0.1"):
        port, = peers.free_ports(1)
        with server.config.open("a") as config:
            config.write(f"clientPortAddress={host}\nadmin.enableServer=true\nadmin.serverAddress={host}\nadmin.serverPort={port}\n")
        return "--admin-port", str(port)

    def test_a_leader_that_serves_no_clients(self):
        with peers.Ensemble(["apache"] * 3, java=["-Dzookeeper.leaderServes=no"]) as ensemble:
            # Such a leader's AdminServer reports no client port, so the leader must not share its host.
            admin = self.enable_admin_server(ensemble[3], "127.0.0.3")
            address = f"127.0.0.3:{ensemble[3].client_port}"
            ensemble[3].start()  # Of the first two servers, the one with the higher ID leads.
            for follower in ensemble.servers[:2]:
                follower.start()
                peers.wait_for(f"{follower} to follow", lambda: follower.mode() == "follower")
            for options in ((), admin):
                members, missing = self.report(f"{ensemble[1].address},{ensemble[2].address},{address}", *options)
                leader, = (member for member in members if member["state"] == "LEADING")
                self.assertEqual(leader["address"], address)
                self.assertEqual((leader["zxid"] is None, "leaderServes=no" in missing), (not options, not options), missing)

    def test_a_client_on_the_other_port(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        authority, (port,) = certificates.Authority(pathlib.Path(folder.name) / "authority"), peers.free_ports(1)
        extra = (f"secureClientPort={port}\nsecureClientPortAddress=127.0.0.1\nssl.clientAuth=none\n"
                 f"ssl.keyStore.location={authority.issue('server')}\nssl.trustStore.location={authority.certificate}\n")
        with peers.Ensemble(["apache"], extra=extra,
                            java=["-Dzookeeper.serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory"]) as ensemble:
            admin = self.enable_admin_server(ensemble.servers[0])
            ensemble.start()
            plain = peers.wait_for("the TLS port", lambda: socket.create_connection(("127.0.0.1", port), timeout=30))
            with ssl.create_default_context(cafile=authority.certificate).wrap_socket(plain, server_hostname="localhost") as client:
                client.sendall(struct.pack(">iiqiqi", 45, 0, 0, 60000, 0, 16) + bytes(17))
                self.assertTrue(client.recv(100))
                self.assertIn("Some sessions are missing", self.report(ensemble.connect_string())[1])
                self.assertEqual(self.report(ensemble.connect_string(), *admin)[1], "")


class WithheldServers(unittest.TestCase):
    """The configuration has no client ports, so the check reaches only the servers that it is given."""

    def whitelisted(self, kinds, words, **options):
        ensemble = self.enterContext(peers.Ensemble(kinds, **options))
        for server in ensemble.servers:
            server.config.write_text(server.config.read_text().replace(peers.WORDS, words))
        ensemble.start()
        return ensemble

    def check(self, servers):
        return health(",".join(server.address for server in servers), "--timeout", "30")

    def test_opening_a_local_session_is_not_taken_for_a_write(self):
        for setting in ("false", "true"):
            ensemble = self.whitelisted(["apache"] * 3, "localSessionsEnabled=" + setting)
            ran = self.check(ensemble.servers)
            self.assertEqual((ran.returncode, "No write was timed" in ran.stdout), (0, setting == "true"), ran.stdout)
            self.doCleanups()

    def test_only_the_connections_of_clients_are_counted(self):
        for kind, words in (("apache", ""), ("vivarium", peers.WORDS)):
            ensemble = self.whitelisted([kind] * 3, words)
            expected = {server.address: 0 for server in ensemble.servers}
            for seed in seed_range(4):
                generator = random.Random(seed)
                # The second name of a server is not listed, but the main session may use it.
                addresses = [*expected, f"localhost:{generator.choice(ensemble.servers).client_port}"]
                ran = health(",".join(addresses), "--json", "--timeout", "30")
                self.assertEqual({member["address"].replace("localhost", "127.0.0.1"): member["connections"]
                                  for member in json.loads(ran.stdout)["members"]}, expected, f"{kind}, seed {seed}")

                address = generator.choice(list(expected))
                client = KazooClient(address, timeout=30)
                client.start(timeout=60)
                self.addCleanup(client.stop)
                expected[address] += 1
            self.doCleanups()

    def test_a_hidden_or_missing_tree_is_not_called_healthy(self):
        for kind in ("apache", "vivarium"):
            address = self.whitelisted([kind], peers.WORDS).servers[0].address
            client = KazooClient(address, timeout=30, auth_data=[("digest", "ops:right")])
            client.start(timeout=60)
            self.addCleanup(client.stop)
            for path in ("/app", "/app/config"):
                client.create(path, acl=[make_digest_acl("ops", "right", all=True)])

            for chroot, password, status in (("", "right", 0), ("/app", "right", 0), ("", "wrong", 5), ("/app", "wrong", 5),
                                             ("/ap", "right", 5)):
                ran = health(address + chroot, "--auth", "digest:ops:" + password, "--timeout", "30")
                self.assertEqual(ran.returncode, status, f"{kind} {chroot} {password}: {ran.stdout}")
            self.assertEqual(health(address, "--no-survey", "--timeout", "30").returncode, 0)
            self.doCleanups()

    def test_the_default_whitelist_is_enough_if_all_servers_are_named(self):
        for count in (1, 3):
            ensemble = self.whitelisted(["apache"] * count, "")
            ran = self.check(ensemble.servers)
            self.assertEqual((ran.returncode, ran.stderr), (0, ""), ran.stdout)

        ran = self.check(ensemble.servers[:1])
        self.assertEqual(ran.returncode, 5, ran.stdout)
        self.assertIn("Add the client address of every server", ran.stderr)

    def test_the_status_is_never_0_while_a_server_is_down(self):
        for seed in seed_range(6):
            generator = random.Random(seed)
            words = ["srvr", *generator.sample(["mntr", "conf", "cons", "dirs"], generator.randrange(5))]
            with self.subTest(seed=seed):
                ensemble = self.whitelisted(["vivarium"] * 4, "4lw.commands.whitelist=" + ",".join(words), observers=1)
                ran = self.check(ensemble.servers)
                self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)

                generator.choice([server for server in ensemble.servers if server.mode() != "leader"]).kill()
                self.assertEqual(self.check(ensemble.servers).returncode, 4)
                ran = self.check(generator.sample(ensemble.running(), generator.randrange(1, 4)))
                self.assertIn(ran.returncode, (4, 5), ran.stdout)
                self.doCleanups()


class WithoutServers(unittest.TestCase):
    def setUp(self):
        self.address = f"127.0.0.1:{peers.free_ports(1)[0]}"

    def test_no_server_is_reachable(self):
        ran = health(self.address, "--json")
        self.assertEqual(ran.returncode, 3, ran.stderr)
        member, = json.loads(ran.stdout)["members"]
        self.assertEqual((member["address"], member["state"], member["zxid"]), (self.address, "DOWN", None))
        self.assertIn("connection refused", member["problem"])

    def test_invalid_options(self):
        self.assertEqual(health("127.0.0.1:x").returncode, 2)
        for options in (["--timeout", "nan"], ["--timeout", "30000"], ["--admin-port", "0"], ["--admin-scheme", "https"],
                        ["--admin-port", "1", "--admin-scheme", "ftp"], ["--auth", "nonsense"], ["stray"]):
            self.assertEqual(health(self.address, *options).returncode, 2, options)


if __name__ == "__main__":
    unittest.main(verbosity=2)
