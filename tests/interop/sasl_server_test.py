"""Apache's Java client, kazoo and a raw client log in to Vivarium's server with DIGEST-MD5 and with Kerberos.

With INTEROP_SERVERS=apache, the same tests run against Apache's server, which confirms their expectations.
"""
import os
import pathlib
import shutil
import struct
import subprocess
import unittest

import puresasl.client
from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError
from kazoo.security import CREATOR_ALL_ACL, make_acl, make_digest_acl

import peers
import raw
from history import AUTH, CLOSE, GET_DATA, PING, SASL, WHO_AM_I
from kdc import REALM, Kdc

AUTH_FAILED, LOGIN_REQUIRED = -115, -124
NULL_TOKEN = struct.pack(">i", -1)
PASSWORD = "open sesame"
SERVICE = "zookeeper/localhost"
REQUIRED = "sessionRequireClientSASLAuth=true\n"
READ_ROOT = (GET_DATA, raw.text("/") + b"\0")
kdc = None


def setUpModule():
    global kdc
    kdc = Kdc()
    unittest.addModuleCleanup(kdc.close)
    os.environ.update(kdc.environment())
    kdc.add("other/localhost")


def digest_section(name, options):
    return f"{name} {{ org.apache.zookeeper.server.auth.DigestLoginModule required {options}; }};\n"


def write_jaas(text):
    path = kdc.folder / f"{len(list(kdc.folder.glob('*.jaas')))}.jaas"
    path.write_text(text)
    return path


class Digest:
    """A mechanism provides the JAAS sections, the options for pure-sasl, and the name that a user gets by default."""
    host = "zk-sasl-md5"

    def server_section(self):
        return digest_section("Server", " ".join(f'user_{user}="{PASSWORD}"' for user in ("ann", "bob", "root", "super")))

    def client_sections(self):
        return (digest_section("Client", f'username="ann" password="{PASSWORD}"')
                + digest_section("Wrong", 'username="ann" password="guesswork"'))

    def options(self, user, valid=True):
        return {"mechanism": "DIGEST-MD5", "service": "zookeeper", "username": user, "password": PASSWORD if valid else "guesswork"}

    def name(self, user):
        return user


class Kerberos:
    """An invalid login presents a ticket for another service."""
    host = "localhost"

    def server_section(self):
        return kdc.jaas("Server", SERVICE)

    def client_sections(self):
        return kdc.jaas("Client", "ann") + kdc.jaas("Wrong", "ann")

    def options(self, user, valid=True):
        cache = kdc.folder / f"{user.replace('/', '-')}.cache"
        os.environ.update(kdc.environment(cache if cache.exists() else kdc.cache(user, path=cache)))
        return {"mechanism": "GSSAPI", "service": "zookeeper" if valid else "other"}

    def name(self, user):
        return kdc.principal(user)


def sasl_ensemble(kinds, section, extra=""):
    jaas = f"java.security.auth.login.config={write_jaas(section)}"
    extra += f"authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\nfips-mode=false\n{jaas}\n"
    return peers.Ensemble(kinds, tick_ms=200, init_limit=50, sync_limit=25, extra=extra, java=[f"-D{jaas}", *kdc.java_options])


def token_body(token):
    return struct.pack(">i", len(token)) + token


def log_in(client, mechanism, user, valid=True, **options):
    """Runs an exchange on a raw client, and returns the last response as (error, zxid, body)."""
    exchange = puresasl.client.SASLClient(mechanism.host, **mechanism.options(user, valid), **options)
    token = exchange.process(None)
    while True:
        response = error, _, body = client.request(SASL, token_body(token or b""))
        if error or body == NULL_TOKEN:
            return response
        token = exchange.process(body[4:])
        if exchange.complete and not token:
            return response


def identities(client):
    """Returns the result of whoAmI as a sorted list of "scheme:user", without the address."""
    body, texts = client.request(WHO_AM_I)[2][4:], []
    while body:
        end = 4 + struct.unpack(">i", body[:4])[0]
        texts.append(body[4:end].decode())
        body = body[end:]
    return sorted(f"{scheme}:{user}" for scheme, user in zip(texts[::2], texts[1::2]) if scheme != "ip")


class SaslTest(unittest.TestCase):
    mechanism = Digest()

    def start(self, extra="", section=None):
        """Starts a standalone server for this test only."""
        ensemble = self.enterContext(sasl_ensemble([peers.OURS], section or self.mechanism.server_section(), extra))
        return ensemble.start()

    def raw(self, server, **options):
        client = raw.RawClient(server.client_port, 30000, patience=60, **options)
        self.addCleanup(client.vanish)
        return client

    def kazoo(self, server, user=None):
        client = KazooClient(f"localhost:{server.client_port}", timeout=30, sasl_options=user and self.mechanism.options(user))
        self.addCleanup(client.close)
        self.addCleanup(client.stop)
        client.start(60)
        client.sync("/")  # kazoo reports the connection before it has logged in.
        return client

    def assert_closed(self, client):
        self.assertRaises(ConnectionError, client.receive)


class Logins:
    """The tests that both mechanisms share. Their server requires SASL."""

    @classmethod
    def setUpClass(cls):
        cls.ensemble = sasl_ensemble([peers.OURS], cls.mechanism.server_section(), f"{REQUIRED}superUser.1={cls.mechanism.name('root')}\n")
        cls.addClassCleanup(cls.ensemble.__exit__, None)
        cls.server = cls.ensemble.start()

    def test_java_client_logs_in_and_resumes_its_session(self):
        name = self.mechanism.name("ann")
        command = [*peers.JAVA, "-Xmx128m", "-cp", f"{peers.JAVA_CLASSPATH}:/usr/share/java/bsh.jar", *kdc.java_options,
                   f"-Djava.security.auth.login.config={write_jaas(self.mechanism.client_sections())}", "-Dzookeeper.fips-mode=false",
                   "-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "bsh.Interpreter",
                   str(pathlib.Path(__file__).with_name("sasl_server.bsh")), self.server.address, REALM]
        java = self.enterContext(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                                  text=True))
        self.addCleanup(java.kill)
        expected = ["SaslAuthenticated", f"whoAmI {name}", f"acl sasl:{name}", "AuthFailed", f"anonymous {LOGIN_REQUIRED}", "ready"]
        self.assertEqual([java.stdout.readline().strip() for _ in expected], expected)
        self.server.stop()
        self.ensemble.start()
        self.assertEqual(java.communicate("\n", timeout=120)[0], "SaslAuthenticated\nNodeDataChanged\n")

    def test_kazoo_gets_the_access_that_acls_grant(self):
        ann, bob, root = (self.kazoo(self.server, user) for user in ("ann", "bob", "root"))
        ann.create("/kazoo", b"private", CREATOR_ALL_ACL)
        self.assertEqual(ann.get_acls("/kazoo")[0], [make_acl("sasl", self.mechanism.name("ann"), all=True)])
        self.assertRaises(NoAuthError, bob.get, "/kazoo")
        self.assertRaises(NoAuthError, bob.set, "/kazoo", b"")
        root.set_acls("/kazoo", [make_acl("sasl", self.mechanism.name("bob"), read=True)])
        self.assertEqual(bob.get("/kazoo")[0], b"private")

    def test_who_am_i_shows_a_superuser(self):
        client = self.raw(self.server)
        self.assertEqual(log_in(client, self.mechanism, "root")[:2], (0, 0))
        self.assertEqual(identities(client), [f"sasl:{self.mechanism.name('root')}", "super:"])

    def test_a_failed_login_closes_the_connection(self):
        client = self.raw(self.server)
        self.assertEqual(log_in(client, self.mechanism, "ann", valid=False), (LOGIN_REQUIRED, 0, NULL_TOKEN))
        self.assert_closed(client)

    def test_a_token_after_the_login_closes_the_connection(self):
        client = self.raw(self.server)
        log_in(client, self.mechanism, "ann")
        self.assertEqual(client.request(SASL, token_body(b"")), (LOGIN_REQUIRED, 0, NULL_TOKEN))
        self.assert_closed(client)

    def test_requests_without_a_login_are_refused_but_the_session_survives(self):
        first = self.raw(self.server)
        for request in (READ_ROOT, (PING, b""), (CLOSE, b"")):
            client = self.raw(self.server, session=first.session, password=first.password)
            self.assertEqual(client.session, first.session)
            self.assertEqual(client.request(*request), (LOGIN_REQUIRED, 0, b""))
            self.assert_closed(client)

    def test_statistics_count_sasl_packets_but_no_operations(self):
        failures = peers.mntr(self.server.client_port)["zk_auth_failed_count"]
        log_in(self.raw(self.server), self.mechanism, "ann", valid=False)
        client = self.raw(self.server)
        log_in(client, self.mechanism, "ann")
        line = next(line for line in peers.word(self.server.client_port, "cons").splitlines() if f"sid={client.session:#x}," in line)
        self.assertRegex(line, rf"queued=0,recved={client.xid + 1},sent={client.xid + 1},.*lop=(NA|SESS),")
        self.assertEqual(peers.mntr(self.server.client_port)["zk_auth_failed_count"], failures)

    def test_the_server_reveals_no_password(self):
        for valid in (True, False):
            log_in(self.raw(self.server), self.mechanism, "ann", valid)
        text = self.server.log_text() + "".join(peers.word(self.server.client_port, word) for word in ("conf", "envi", "cons", "dump"))
        self.assertNotIn(PASSWORD, text)
        self.assertNotIn("guesswork", text)


class DigestLogins(Logins, SaslTest):
    def test_the_user_super_matches_only_sasl_entries(self):
        client = self.kazoo(self.server, "super")
        client.get(client.create("/for-ann", acl=[make_acl("sasl", "ann", all=True)]))
        self.assertRaises(NoAuthError, client.get, client.create("/for-digest", acl=[make_digest_acl("ann", "x", all=True)]))


class KerberosLogins(Logins, SaslTest):
    mechanism = Kerberos()

    def test_the_requested_name_is_ignored(self):
        client = self.raw(self.server)
        log_in(client, self.mechanism, "ann", authorization_id=kdc.principal("root"))
        self.assertEqual(identities(client), [f"sasl:ann@{REALM}"])

    def test_rules_and_switches_shape_the_name(self):
        server = self.start("security.auth_to_local=RULE:[1:$1](ann)s/ann/admin/ DEFAULT\nsuperUser=admin\n"
                            "kerberos.removeHostFromPrincipal=true\nkerberos.removeRealmFromPrincipal=true\n")
        for user, expected in (("hbase/node1", ["sasl:hbase"]), ("ann", ["sasl:admin", "super:"])):
            client = self.raw(server)
            log_in(client, self.mechanism, user)
            self.assertEqual(identities(client), expected)


class Switches(SaslTest):
    def test_sasl_is_optional_by_default(self):
        server = self.start()
        self.assertEqual(self.raw(server).request(*READ_ROOT)[0], 0)
        client = self.raw(server)
        self.assertEqual(log_in(client, self.mechanism, "ann", valid=False), (AUTH_FAILED, 0, NULL_TOKEN))
        self.assert_closed(client)

    def test_failed_clients_may_stay_and_use_another_enforced_scheme(self):
        server = self.start("allowSaslFailedClients=true\nenforce.auth.enabled=true\nenforce.auth.schemes=digest\n")
        client = self.raw(server)
        self.assertEqual(log_in(client, self.mechanism, "ann", valid=False), (0, 0, NULL_TOKEN))
        self.assertEqual(client.request(SASL, token_body(b"")), (0, 0, NULL_TOKEN))
        self.assertEqual(client.request(AUTH, bytes(4) + raw.text("digest") + raw.text("bob:anything"))[0], 0)
        self.assertEqual(identities(client), ["digest:bob"])
        client = self.raw(server)
        log_in(client, self.mechanism, "ann")
        self.assertEqual(client.request(*READ_ROOT)[0], LOGIN_REQUIRED)


class Keytabs(SaslTest):
    """These tests always use Vivarium's server."""
    mechanism = Kerberos()

    def server_with(self, keytab):
        section = kdc.jaas("Server", SERVICE).replace(str(kdc.keytab(SERVICE)), str(keytab))
        return self.enterContext(sasl_ensemble(["vivarium"], section))

    def test_an_unusable_keytab_stops_the_server(self):
        for keytab in (kdc.folder / "missing.keytab", kdc.keytab("ann"), kdc.config):
            server = self.server_with(keytab).servers[0]
            server.start()
            self.assertNotEqual(server.process.wait(60), 0)
            self.assertIn("Clients cannot be authenticated with the JAAS section Server", server.log_text())
            self.assertIn(str(keytab), server.log_text())

    def test_the_keytab_is_read_for_each_login(self):
        keytab = pathlib.Path(shutil.copy(kdc.keytab(SERVICE), kdc.folder / "replaced.keytab"))
        server = self.server_with(keytab).start()
        keytab.unlink()
        self.assertEqual(log_in(self.raw(server), self.mechanism, "ann")[0], AUTH_FAILED)
        shutil.copy(kdc.keytab(SERVICE), keytab)
        self.assertEqual(log_in(self.raw(server), self.mechanism, "ann")[0], 0)

    def test_a_blocked_login_delays_neither_other_clients_nor_the_shutdown(self):
        keytab = pathlib.Path(shutil.copy(kdc.keytab(SERVICE), kdc.folder / "blocking.keytab"))
        server = self.server_with(keytab).start()
        keytab.unlink()
        os.mkfifo(keytab)
        ticket = puresasl.client.SASLClient(self.mechanism.host, **self.mechanism.options("ann")).process(None)
        self.raw(server).ask(SASL, token_body(ticket))
        # The open succeeds once the server is reading. It then waits for data that never arrives.
        self.addCleanup(os.close, peers.wait_for("the server to open the keytab", lambda: os.open(keytab, os.O_WRONLY | os.O_NONBLOCK)))
        self.assertEqual(self.raw(server).create("/served")[0], 0)
        self.assertEqual(server.stop(), 0)


class MixedEnsembles(SaslTest):
    def check_identities_reach_the_leader(self, kinds):
        with sasl_ensemble(kinds, self.mechanism.server_section(), f"superUser={self.mechanism.name('root')}\n") as ensemble:
            self.assertIs(ensemble.start_led_by_last(), ensemble.servers[-1])
            follower = ensemble.servers[0]
            ann, bob, root, anonymous = (self.kazoo(follower, user) for user in ("ann", "bob", "root", None))
            ann.create("/a", b"ann", CREATOR_ALL_ACL)
            ann.set("/a", b"ann again")
            for client in (bob, anonymous):
                self.assertRaises(NoAuthError, client.set, "/a", b"")
            root.set("/a", b"root")
            reader = self.kazoo(ensemble.servers[-1], "ann")
            self.assertEqual(reader.get("/a")[0], b"root")
            self.assertEqual(reader.get_acls("/a")[0], [make_acl("sasl", self.mechanism.name("ann"), all=True)])
            self.doCleanups()

    def test_apache_leads_with_kerberos(self):
        self.mechanism = Kerberos()
        self.check_identities_reach_the_leader([peers.OURS, peers.OURS, "apache"])

    def test_apache_leads_with_digest(self):
        self.check_identities_reach_the_leader([peers.OURS, peers.OURS, "apache"])

    def test_vivarium_leads_with_kerberos(self):
        self.mechanism = Kerberos()
        self.check_identities_reach_the_leader(["apache", peers.OURS, peers.OURS])

    def test_vivarium_leads_with_digest(self):
        self.check_identities_reach_the_leader(["apache", peers.OURS, peers.OURS])


if __name__ == "__main__":
    unittest.main(verbosity=2)
