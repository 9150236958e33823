"""Tests how the container's entry point turns variables into a configuration, without a container.

The environment variable VIV names the program. tests/container/image_test.py tests the whole image.
"""
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/interop"))
from certificates import Authority  # noqa: E402

PRESETS = dict(re.findall(r" (ZOO_\w+)=(\S+)", (ROOT / "installers/container/Dockerfile").read_text()))
ENTRY_POINT = ROOT / "installers/container/docker-entrypoint.sh"
PATH = os.path.dirname(os.environ["VIV"]) + os.pathsep + os.environ["PATH"]
AUTHENTICATION = {"ZOO_ENABLE_AUTH": "yes", "ZOO_SERVER_USERS": "ann,bob", "ZOO_SERVER_PASSWORDS": "hunter2,swordfish"}


class EntryPoint(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = pathlib.Path(temporary.name)
        self.config = self.folder / "conf/zoo.cfg"

    def execute(self, variables, *command):
        """Runs a command with the image's variables and these."""
        folders = {f"ZOO_{name}_DIR": str(self.folder / name.lower()) for name in ("CONF", "DATA", "DATA_LOG", "LOG")}
        return subprocess.run(command, env={"PATH": PATH, "HOME": str(self.folder), **PRESETS, **folders, **variables},
                              capture_output=True, text=True, cwd=self.folder, timeout=120)

    def check(self, variables):
        """Runs viv server check through the entry point."""
        done = self.execute(variables, ENTRY_POINT, os.environ["VIV"], "server", "check", self.config)
        self.assertNotIn("hunter2", done.stdout + done.stderr)
        return done

    def assert_applied(self, variables, *lines):
        """Requires these lines in the server's effective settings, and returns the warnings."""
        done = self.check(variables)
        self.assertEqual(done.returncode, 0, done.stderr)
        for line in lines:
            self.assertRegex(done.stdout, f"(?m)^(zookeeper\\.)?{line}$")
        return done.stderr

    def assert_refused(self, variables, cause):
        done = self.check(variables)
        self.assertEqual(done.returncode, 1, f"{variables}\n{done.stderr}")
        self.assertIn(cause, done.stderr)

    def test_a_server_without_the_script_gets_its_own_directory_and_no_passwords(self):
        self.folder.chmod(0o755)
        program, config, data = self.folder / "viv", self.folder / "own.cfg", self.folder / "own"
        program.write_text(f"#!/bin/sh\ntouch {data}/written && env\n")
        program.chmod(0o755)
        data.mkdir()
        config.write_text(f"dataDir={data}\n")
        folders = {f"ZOO_{name}_DIR": str(self.folder / name.lower()) for name in ("CONF", "DATA", "DATA_LOG", "LOG")}
        (self.folder / "conf").mkdir()
        (self.folder / "conf").chmod(0o777)
        done = subprocess.run([os.environ["VIV"], "container-entry-point", program, "server", "run", "--log-file", "x", config],
                              env={"PATH": PATH, **folders, "ZOO_ENABLE_AUTH": "no", "ZOO_SERVER_PASSWORDS": "hunter2"},
                              capture_output=True, text=True, cwd=self.folder, timeout=120)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotIn("hunter2", done.stdout)
        self.assertEqual(sorted(file.name for file in data.iterdir()), ["myid", "written"])

    def test_no_variable_is_required(self):
        self.assertEqual(self.assert_applied({}, "clientPort=2181", "tickTime=2000", "admin.enableServer=true"), "")

    def test_the_variables_of_the_official_image(self):
        servers = "server.1=127.0.0.1:2888:3888;2181 server.2=127.0.0.2:2888:3888;2182\nserver.3=127.0.0.3:2888:3888;2183"
        warnings = self.assert_applied(
            {"ZOO_MY_ID": "2", "ZOO_SERVERS": servers, "ZOO_TICK_TIME": "500", "ZOO_MAX_CLIENT_CNXNS": "7",
             "ZOO_AUTOPURGE_SNAPRETAINCOUNT": "9", "ZOO_4LW_COMMANDS_WHITELIST": "*", "ZOO_CFG_EXTRA": "snapCount=77 syncLimit=4"},
            "server.3=127.0.0.3:2888:3888.*;.*2183", "tickTime=500", "maxClientCnxns=7", "autopurge.snapRetainCount=9",
            r"4lw.commands.whitelist=\*", "snapCount=77", "syncLimit=4")
        self.assertEqual((warnings, (self.folder / "data/myid").read_text()), ("", "2\n"))
        self.assertIn("already contains the ID 2", self.assert_applied({"ZOO_MY_ID": "3", "ZOO_SERVERS": servers}))

    def test_a_server_without_a_client_port_gets_the_usual_one(self):
        self.assert_applied({"ZOO_SERVERS": "server.1=0.0.0.0:2888:3888 server.2=127.0.0.2:2888:3888"}, "clientPort=2181")
        self.assert_applied({"ZOO_STANDALONE_ENABLED": "false"}, "server.1=localhost:2888:3888.*2181")

    def test_the_client_port_of_a_member_overrides_zoo_port(self):
        self.assertIn("ZOO_PORT is ignored", self.assert_applied({"ZOO_SERVERS": "server.1=a:1:2;2181 server.2=b:1:2", "ZOO_PORT": "181"}))

    def test_the_variables_of_bitnamis_image(self):
        variables = {"ALLOW_ANONYMOUS_LOGIN": "yes", "ZOO_SERVER_ID": "3", "ZOO_PORT_NUMBER": "2200", "ZOO_CFG_jute_maxbuffer": "5000",
                     "ZOO_SERVERS": "127.0.0.1:2888:3888,127.0.0.2:2888:3888:observer::7;127.0.0.3:2888:3888", "ZOO_HEAP_SIZE": "512"}
        warnings = self.assert_applied(variables, "server.1=127.0.0.1:.*2200", "server.7=127.0.0.2:2888:3888:observer.*",
                                       "server.3=127.0.0.3:.*", "jute.maxbuffer=5000")
        self.assertIn("ZOO_HEAP_SIZE is ignored", warnings)

    def test_java_options_override_the_defaults_of_the_image(self):
        options = "-Dzookeeper.4lw.commands.whitelist=ruok -Dzookeeper.admin.serverAddress=127.0.0.9"
        self.assert_applied({"JVMFLAGS": options}, "4lw.commands.whitelist=ruok", "admin.serverAddress=127.0.0.9")
        (self.folder / "conf/java.env").write_text("SERVER_JVMFLAGS=-Dzookeeper.admin.enableServer=false\n")
        self.assertNotIn("admin.enableServer=true", self.check({}).stdout)

    def test_the_variables_of_other_containers_are_not_reported(self):
        self.assertEqual(self.assert_applied({"ZOO_PORT": "tcp://10.0.0.1:2181", "ZOOKEEPER_SERVICE_PORT_TLS": "3181",
                                              "ZOOKEEPER_ENV_ZOO_ENABLE_AUTH": "yes"}, "clientPort=2181"), "")

    def test_authentication_is_enforced_and_passwords_stay_private(self):
        (self.folder / "secret").write_text('hunter2"\\$(id),swordfish\n')
        variables = AUTHENTICATION | {"ZOO_SERVER_PASSWORDS": "", "ZOO_SERVER_PASSWORDS_FILE": "secret"}
        self.assert_applied(variables, "enforce.auth.enabled=true|sessionRequireClientSASLAuth=true")
        self.assertIn("admin.serverAddress=127.0.0.1\n", self.config.read_text())
        jaas = self.folder / "conf/zkServer.jaas"
        self.assertIn(r'user_ann="hunter2\"\\$(id)"', jaas.read_text())
        self.assertEqual(jaas.stat().st_mode & 0o777, 0o600)

    def test_tls_is_applied(self):
        authority = Authority(self.folder / "tls")
        variables = {"ZOO_TLS_CLIENT_ENABLE": "true", "ZOO_TLS_CLIENT_KEYSTORE_FILE": str(authority.issue("server")),
                     "ZOO_TLS_CLIENT_TRUSTSTORE_FILE": str(authority.certificate), "ZOO_TLS_CLIENT_AUTH": "want"}
        self.assert_applied(variables, "secureClientPort=3181", "ssl.clientAuth=want")
        self.assert_refused(variables | {"ZOO_TLS_CLIENT_KEYSTORE_FILE": "missing.pem"}, "missing.pem")
        self.assert_refused(variables | {"JVMFLAGS": "-Dzookeeper.ssl.clientAuth=need"}, "ssl.clientAuth")
        self.assertEqual(self.assert_applied(variables | {"ZOO_TLS_CLIENT_ENABLE": "no"}), "")

    def test_a_request_for_protection_is_never_ignored(self):
        members = {"ZOO_SERVERS": "127.0.0.1:2888:3888,127.0.0.2:2888:3888,127.0.0.3:2888:3888"}
        for variables, cause in (
                ({"ALLOW_ANONYMOUS_LOGIN": "no"}, "ALLOW_ANONYMOUS_LOGIN is off"),
                ({"ZOO_ALLOW_ANONYMOUS_LOGIN": "no"}, "ZOO_ALLOW_ANONYMOUS_LOGIN cannot be applied"),
                ({"ZOO_ENABLE_AUTH": "please"}, "must be yes or no"),
                ({"ZOO_ENABLE_AUTH": "yes"}, "ZOO_SERVER_USERS is not set"),
                ({"ZOO_ENABLE_AUTH_FILE": "missing"}, "cannot read the file"),
                ({"zoo_enable_auth": "yes"}, "zoo_enable_auth cannot be applied"),
                ({"ZOO_SERVER_PASSWORDS": "hunter2"}, "ZOO_SERVER_PASSWORDS cannot be applied"),
                ({"ZOO_ENABLE_QUORUM_AUTH": "yes"}, "ZOO_QUORUM_SERVER_USERS is not set"),
                ({"ZOO_TLS_CLIENT_ENABLE": "yes"}, "keyStore"),
                ({"ZOO_TLS_CLIENT_ENABLED": "yes"}, "ZOO_TLS_CLIENT_ENABLED cannot be applied"),
                ({"ZOO_TLS_QUORUM_ENABLE": "yes", **members}, "keyStore"),
                ({"ZOOKEEPER_SECURE_CLIENT_PORT": "2182"}, "keyStore"),
                ({"ZOOKEEPER_SSL_ENABLED": "true"}, "ZOOKEEPER_SSL_ENABLED cannot be applied"),
                ({"KAFKA_OPTS": "-Dzookeeper.sessionRequireClientSASLAuth=true"}, "KAFKA_OPTS"),
                (AUTHENTICATION | {"ZOO_SERVER_USERS": "ann"}, "same number of entries"),
                (AUTHENTICATION | {"ZOO_FIPS_MODE": "yes"}, "fips-mode"),
                (AUTHENTICATION | {"ZOO_CFG_EXTRA": "zookeeper.sessionRequireClientSASLAuth=false"}, "different value"),
                (AUTHENTICATION | {"JVMFLAGS": "-Djava.security.auth.login.config=other.jaas"}, "different values")):
            with self.subTest(variables):
                self.assert_refused(variables, cause)

    def test_invalid_values_are_refused(self):
        for variables, cause in (({"ZOO_TICK_TIME": "2000\nskipACL=yes"}, "ZOO_TICK_TIME contains a line break"),
                                 ({"ZOO_MY_ID": "one"}, "ZOO_MY_ID must be a number"),
                                 ({"ZOO_MY_ID": "1", "ZOO_SERVER_ID": "2"}, "different values"),
                                 ({"ZOO_SERVERS": "a:2888:3888 b"}, "entry 2 of ZOO_SERVERS"),
                                 ({"ZOO_SERVERS": "a:2888:3888::2,b:2888:3888"}, "server.2 twice"),
                                 ({"ZOOKEEPER_SERVERS": "a:1:2;b:1:2", "ZOO_SERVERS": "c:1:2"}, "ZOOKEEPER_SERVERS cannot be applied")):
            with self.subTest(variables):
                self.assert_refused(variables, cause)

    def test_a_mounted_configuration_is_kept_unless_that_would_drop_protection(self):
        self.config.parent.mkdir()
        text = "dataDir=data\nclientPort=2300\n"
        self.config.write_text(text)
        self.assertIn("ZOO_TICK_TIME is ignored", self.assert_applied({"ZOO_TICK_TIME": "500"}, "clientPort=2300"))
        self.assert_refused(AUTHENTICATION, "ZOO_ENABLE_AUTH cannot be applied")
        self.assert_refused({"ZOO_CFG_EXTRA": "audit.enable=true"}, "ZOO_CFG_EXTRA cannot be applied")
        self.assertEqual(self.config.read_text(), text)

    def test_a_mounted_configuration_has_the_admin_server_unless_that_would_drop_protection(self):
        self.config.parent.mkdir()
        text = "dataDir=data\nclientPort=2300\n"
        self.config.write_text(text)
        self.assertEqual(self.assert_applied({}, "admin.enableServer=true", "admin.serverAddress=0.0.0.0"), "")
        self.assertNotIn("admin.enableServer=true", self.check({"ZOO_ADMINSERVER_ENABLED": "false"}).stdout)
        for lines in ("admin.enableServer=false", "admin.serverAddress=127.0.0.1", "clientPortAddress=127.0.0.1",
                      "enforce.auth.enabled=true\nenforce.auth.schemes=digest"):
            self.config.write_text(text + lines)
            done = self.check({})
            self.assertEqual((done.returncode, "0.0.0.0" in done.stdout, bool(done.stderr)), (0, False, "auth" in lines), lines)

    def test_the_admin_server_gives_other_addresses_only_probes_and_whitelisted_commands(self):
        private = ["unshare", "--net", "--pid", "--fork", "--kill-child", "--map-root-user"]
        if self.execute({}, *private, "true").returncode != 0:
            self.skipTest("A private network needs user namespaces.")

        script = """ip link set lo up && ip address add 192.0.2.1/32 dev lo && viv server start "$ZOO_CONF_DIR/zoo.cfg" >&2 || exit
                    for url; do curl -s -o /dev/null -w '%{http_code} ' "$url"; done"""
        for variables, refused in (({}, "dump watches srst leader"), ({"ZOO_ADMIN_SERVER_ADDRESS": "0.0.0.0"}, "dump watches srst leader"),
                                   ({"ZOO_4LW_COMMANDS_WHITELIST": "wchc,lead"}, "monitor dump srst")):
            expected = {f"{address}:8080/commands/{command}": "403" if address == "192.0.2.1" and command in refused.split() else "200"
                        for address in ("127.0.0.1", "192.0.2.1")
                        for command in ("ruok", "srvr", "monitor", "dump", "watches", "srst", "leader")}
            done = self.execute(variables, *private, ENTRY_POINT, "sh", "-c", script, "sh", *expected)
            self.assertEqual(dict(zip(expected, done.stdout.split())), expected, f"{variables}\n{done.stderr}")

    def test_confluents_id_replaces_myid_and_kafka_opts_apply(self):
        variables = {"ZOOKEEPER_SERVERS": "a:1:2;b:1:2;c:1:2", "KAFKA_OPTS": "-Dzookeeper.snapCount=77 -Dzookeeper.sasl.client=false"}
        self.assertEqual(self.assert_applied(variables | {"ZOOKEEPER_SERVER_ID": "2"}, "snapCount=77"), "")
        self.assertIn("replaces the ID 2", self.assert_applied(variables | {"ZOOKEEPER_SERVER_ID": "3"}))
        self.assertEqual((self.folder / "data/myid").read_text(), "3\n")

    def test_a_secret_file_may_come_from_windows(self):
        variables = AUTHENTICATION | {"ZOO_SERVER_USERS": "ann", "ZOO_SERVER_PASSWORDS_FILE": "secret"}
        for encoding in ("utf-8-sig", "utf-16"):
            (self.folder / "secret").write_bytes("hunter2\r\n  \r\n".encode(encoding))
            self.assertEqual(self.assert_applied(variables), "")
            self.assertIn('user_ann="hunter2"', (self.folder / "conf/zkServer.jaas").read_text())
        (self.folder / "secret").write_text('"hunter2"')
        self.assertIn("quotation mark", self.assert_applied(variables))
        (self.folder / "secret").write_text("x" * 65537)
        self.assert_refused(variables, "64 KiB")

    def test_a_generated_configuration_follows_the_variables_until_it_is_edited(self):
        self.assert_applied({"ZOO_TICK_TIME": "500"}, "tickTime=500")
        self.assert_applied(AUTHENTICATION, "tickTime=2000")
        edited = self.config.read_text() + "snapCount=77\n"
        self.config.write_text(edited)
        self.assertEqual(self.assert_applied(AUTHENTICATION, "snapCount=77"), "")
        self.config.write_text(edited + "sessionRequireClientSASLAuth=false\n")
        self.assert_refused(AUTHENTICATION, "ZOO_ENABLE_AUTH cannot be applied")


if __name__ == "__main__":
    unittest.main()
