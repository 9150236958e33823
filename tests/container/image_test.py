"""Builds the container image, and runs it as the common Compose files, Helm charts and our own manifest do."""
import gzip
import json
import pathlib
import sys
import tarfile
import unittest

import yaml  # type: ignore

from containers import ADDRESSES, READY, ROOT, Container, Image, buildah, run, wait_for
from binaries import assert_release_build  # The module containers adds the directories of these two to the path.
from certificates import Authority, openssl

RECIPE = ROOT / "installers/container"
START = "/docker-entrypoint.sh zkServer.sh start-foreground"
PODS = [f"zookeeper-{ordinal}.zookeeper-headless:2888:3888" for ordinal in range(3)]


class Deployments(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.image = Image()

    def volumes(self, owner, *paths):
        return {path: self.image.volume(owner) for path in paths}

    def assert_ensemble(self, containers):
        for sid, container in enumerate(containers, 1):
            container.await_line(f"{READY}{sid}) started")
        containers[0].output("zkCli.sh create /shared value || zkCli.sh stat /shared")
        self.assertEqual(containers[-1].output("zkCli.sh get /shared"), "value\n")

    def test_it_is_under_45_mb_compressed(self):
        """Debian's base takes 28 MB, viv takes 5 MB, and its libraries and the tools for start-up scripts take 9 MB."""
        size = len(gzip.compress(pathlib.Path(self.image.archive).read_bytes(), 6))
        print(f"The compressed image has {size / 1e6:.1f} MB.")
        self.assertLess(size, 45e6)

    def test_viv_is_a_release_build_with_its_symbols_in_another_archive(self):
        folder = self.image.volume()
        with tarfile.open(str(self.image.archive).removesuffix(".tar") + "-debug.tar.gz") as packed:
            packed.extractall(folder)
        assert_release_build(self, self.image.root / "usr/bin/viv", *folder.glob("*/viv.debug"))

    def test_it_lists_its_packages_and_contains_their_licences(self):
        listed = buildah(self.image.folder, "run", "--isolation=chroot", "--network=host", self.image.name,
                         "dpkg-query", "--show", "--showformat=${Package} ").split()
        self.assertLessEqual({"bash", "coreutils", "libc6", "netcat-openbsd"}, set(listed))
        notices = self.image.root / "usr/share/doc"
        self.assertEqual([package for package in ["vivarium", *listed] if not (notices / package / "copyright").is_file()], [])

    def test_a_standalone_server_is_ready_for_testcontainers_and_stops_cleanly(self):
        container = Container(self, {"ZOO_4LW_COMMANDS_WHITELIST": "srvr,ruok"}).start()
        for line in ("Started AdminServer", "binding to port 0.0.0.0/0.0.0.0:2181", "PrepRequestProcessor (sid:0) started"):
            container.await_line(line)
        self.assertNotRegex(container.log.read_text(), "(?i)warn|error|not found")
        self.assertEqual((container.user_id(), container.output("cat /proc/1/comm")), (1000, "viv\n"))
        # Testcontainers checks the port in these three ways.
        container.output("cat /proc/net/tcp* | awk '{print $2}' | grep -i ':0*885'")
        container.output("nc -vz -w 1 localhost 2181")
        container.output("/bin/bash -c '</dev/tcp/localhost/2181'")
        self.assertEqual(container.output("echo ruok | nc localhost 2181"), "imok")
        self.assertIn("Mode: standalone", container.output("bin/zkServer.sh status"))
        container.output("zkCli.sh create /kept value")

        self.assertEqual(container.stop(), 0)
        self.assertRegex(container.log.read_text(), "Stopped\n$")
        self.assertTrue(list(container.root.glob("datalog/version-2/log.*")))
        self.assertEqual(container.start().await_line().output("zkCli.sh get /kept"), "value\n")

    def test_the_compose_example_forms_an_ensemble_that_survives_its_leader(self):
        services = list(yaml.safe_load((RECIPE / "compose.yaml").read_text())["services"].values())
        containers = [Container(self, {name: str(value) for name, value in service["environment"].items()}, member)
                      for member, service in enumerate(services, 1)]
        self.assertEqual(len(containers), 3)
        health_check = " ".join(services[0]["healthcheck"]["test"][1:])

        containers[0].start().await_line("binding to port")
        self.assertEqual(containers[0].execute(health_check).returncode, 1)
        self.assertNotIn(READY, containers[0].log.read_text())
        for container in containers[1:]:
            container.start()
        for sid, container in enumerate(containers, 1):
            container.await_line(f"{READY}{sid}) started")
        containers[0].output("zkCli.sh create /first one || zkCli.sh stat /first")

        leader = wait_for("a leader", lambda: next((each for each in containers if "Mode: leader" in each.output(health_check)), None))
        self.assertEqual(leader.stop(), 0)
        next(each for each in containers if each is not leader).output("zkCli.sh create /second two || zkCli.sh stat /second")
        leader.start().await_line()
        for container in containers:
            container.output("zkCli.sh sync /")
            self.assertEqual(container.output("zkCli.sh get /first && zkCli.sh get /second"), "one\ntwo\n")

    def test_bitnamis_variables_secure_an_ensemble(self):
        secrets = self.image.volume(1001)
        authority = Authority(secrets)
        certificate = authority.issue("server", alternatives=",".join(f"DNS:zoo{sid},IP:{at}" for sid, at in ADDRESSES.items()))
        # The key store has the format of Java 8, which needs OpenSSL's legacy provider.
        openssl("pkcs12", "-export", "-legacy", "-in", certificate, "-out", secrets / "server.p12", "-passout", "pass:store-secret")
        run("chown", "-R", "1001", secrets)
        variables = {
            "ZOO_SERVERS": "zoo1:2888:3888,zoo2:2888:3888,zoo3:2888:3888", "ZOO_RECONFIG_ENABLED": "yes",
            "ZOO_ENABLE_AUTH": "yes", "ZOO_SERVER_USERS": "ann,bob", "ZOO_SERVER_PASSWORDS": 'ann-secret,bob"\\secret',
            "ZOO_CLIENT_USER": "bob", "ZOO_CLIENT_PASSWORD": 'bob"\\secret', "ZOO_ENABLE_QUORUM_AUTH": "yes",
            "ZOO_QUORUM_SERVER_USERS": "peer", "ZOO_QUORUM_SERVER_PASSWORDS": "peer-secret", "ZOO_QUORUM_LEARNER_USER": "peer",
            "ZOO_QUORUM_LEARNER_PASSWORD": "peer-secret"}
        for part in ("ZOO_TLS_CLIENT", "ZOO_TLS_QUORUM"):
            variables |= {f"{part}_ENABLE": "true", f"{part}_KEYSTORE_FILE": "/tls/server.p12",
                          f"{part}_KEYSTORE_PASSWORD": "store-secret", f"{part}_TRUSTSTORE_FILE": "/tls/ca.pem"}

        def member(sid, **changes):
            return Container(self, variables | {"ZOO_SERVER_ID": str(sid)} | changes, sid, (1001, 0),
                             {"tls": secrets, "bitnami": self.image.volume(1001)}).start()

        first, second, misconfigured = member(1), member(2), member(3, ZOO_QUORUM_LEARNER_PASSWORD="wrong")
        first.await_line()
        first.output("zkCli.sh create /private value || zkCli.sh stat /private")
        second.await_line().output("zkCli.sh sync /")
        self.assertEqual(first.output("zkCli.sh -server zoo2:3181 --trust /tls/ca.pem --cert /tls/server.pem get /private"), "value\n")
        self.assertEqual(first.execute("viv shell get /private").returncode, 1)
        self.assertEqual(first.execute("nc -z zoo2 8080").returncode, 1)
        self.assertIn("(TLSv1.3 and SASL)", first.log.read_text())
        self.assertEqual(misconfigured.await_line("rejected this server's SASL login").execute("zkServer.sh status").returncode, 1)
        self.assertNotIn("secret", first.log.read_text() + first.output("cat /proc/1/environ /proc/1/cmdline"))
        self.assertTrue(list(first.root.glob("bitnami/zookeeper/data/version-2/log.*")))

        # The server rewrites zoo.cfg if reconfiguration is enabled. That must not prevent a restart.
        wait_for("the rewritten zoo.cfg", lambda: "dynamicConfigFile" in (first.root / "conf/zoo.cfg").read_text())
        self.assertEqual(first.stop(), 0)
        self.assertEqual(first.start().await_line().output("zkCli.sh get /private"), "value\n")
        self.assertEqual(first.execute("viv shell get /private").returncode, 1)

    def test_root_takes_over_the_volumes_and_drops_its_privileges(self):
        self.assertEqual(self.image.config["User"], "")
        container = Container(self, volumes={"data": self.image.volume(0)}).start().await_line()
        self.assertEqual((container.user_id(), (container.root / "data/myid").stat().st_uid), (1000, 1000))
        self.assertEqual(container.stop(), 0)

    def test_a_server_that_is_started_without_the_script_does_not_run_as_root(self):
        container = Container(self, volumes={"data": self.image.volume(0)})
        container.start("/docker-entrypoint.sh", "viv", "server", "run", "/conf/zoo.cfg").output("viv shell ls /")
        self.assertEqual(container.user_id(), 1000)
        self.assertEqual(container.stop(), 0)

    def test_the_image_for_run_as_non_root_starts_as_user_1000(self):
        buildah(self.image.folder, "build", "--quiet", "--format=docker", "--tag=nonroot", "--file", RECIPE / "Dockerfile.nonroot",
                f"--build-arg=IMAGE=docker-archive:{self.image.archive}", RECIPE)
        config = json.loads(buildah(self.image.folder, "inspect", "--type=image", "nonroot"))["Docker"]["config"]
        self.assertEqual((config["User"], config["Entrypoint"]), ("1000", self.image.config["Entrypoint"]))
        Container(self, user=(1000, 1000)).start().await_line().output("zkCli.sh create /kept value")

    def test_protection_is_refused_if_the_server_would_read_another_file(self):
        container = Container(self, {"ZOOCFG": "zoo_sample.cfg", "ZOO_CFG_audit_enable": "true"}).start()
        self.assertEqual(container.process.wait(120), 1)
        self.assertIn("ZOO_CFG_audit_enable cannot be applied, because /conf/zoo_sample.cfg", container.log.read_text())

    def test_a_volume_of_another_user_is_reported(self):
        container = Container(self, user=(1000, 1000), volumes={"data": self.image.volume(1001)}).start()
        self.assertEqual(container.process.wait(120), 1)
        self.assertIn("user 1000 cannot write to /data", container.log.read_text())

    def test_any_user_can_run_it_with_a_read_only_root(self):
        login = {"ZOO_ENABLE_AUTH": "yes", "ZOO_SERVER_USERS": "a", "ZOO_SERVER_PASSWORDS": "b",
                 "ZOO_CLIENT_USER": "a", "ZOO_CLIENT_PASSWORD": "b"}
        for member, scratch in enumerate(("tmp", "dev/shm"), 1):
            container = Container(self, login, member, (4321, 4321), self.volumes(4321, "data", "datalog", scratch), read_only=True)
            container.start().await_line().output("zkServer.sh status && zkCli.sh create /kept value")
            self.assertEqual(container.stop(), 0)
            self.assertEqual(container.start().await_line().output("zkCli.sh get /kept"), "value\n")

    def test_a_mounted_configuration_gets_its_volume_and_the_admin_server(self):
        volumes = {"conf": self.image.volume(0, {"zoo.cfg": "dataDir=/state/zk\nclientPort=2181\n"}), "state": self.image.volume()}
        container = Container(self, volumes=volumes, read_only=True).start().await_line()
        container.output("curl -fs zoo1:8080/commands/ruok && wget -qO- zoo1:8080/commands/ruok")
        self.assertNotRegex(container.log.read_text(), "(?i)warn")

    def test_a_script_can_bypass_the_entry_point_and_probes_leave_no_zombies(self):
        script = """printf '%s\\n' dataDir=$ZOO_DATA_DIR tickTime=$ZOO_TICK_TIME clientPort=2181 >$ZOO_CONF_DIR/zoo.cfg
                    [ "$(whoami)" = root ]; exec gosu zookeeper /apache-zookeeper-*/bin/zkServer.sh start-foreground"""
        container = Container(self).start("sh", "-euc", script).await_line()
        container.output("curl -fs zoo1:8080/commands/ruok")
        orphan = int(container.output("(while [ -e /proc/$$ ]; do :; done) >/dev/null 2>&1 & echo $!"))
        container.output(f"! ps {orphan}")

    def test_start_up_scripts_for_the_official_image(self):
        compute = 'id=$(expr 1 + "$(hostname | rev | cut -d- -f1)")'
        for entry_point, script in (
                ([], f"export ZOO_MY_ID=$id; exec {START}"),
                ([], f"echo $id >$ZOO_DATA_DIR/myid; ZOO_MY_ID=$HOSTNAME {START}"),
                ([], f"export ZOO_MY_ID=$id; /docker-entrypoint.sh; sed -i s/Cnxns=60/Cnxns=7/ /conf/zoo.cfg; {START}"),
                ([], ". /docker-entrypoint.sh; echo $id >/data/myid; zkServer.sh start; tail -F -n+1 $ZOO_LOG_DIR/*.out"),
                (["/docker-entrypoint.sh"], f"ZOO_MY_ID=$id {START}"),
                (["/docker-entrypoint.sh"], "echo $id >/data/myid; gosu zookeeper zkServer.sh start-foreground")):
            with self.subTest(script):
                container = Container(self, {"ZOO_SERVERS": "server.3=zoo3:2888:3888;2181", "ZOO_STANDALONE_ENABLED": "false"}, 3)
                container.start(*entry_point, "bash", "-ec", f"{compute}; {script}").await_line(f"{READY}3)")
            self.doCleanups()

    def test_the_entry_point_alone_starts_the_server(self):
        self.assertEqual(Container(self).start("/docker-entrypoint.sh").await_line().user_id(), 1000)

    def test_bitnamis_chart(self):
        variables = {"ZOO_SERVERS": " ".join(f"{pod}::{sid}" for sid, pod in enumerate(PODS, 1)), "ZOO_DATA_LOG_DIR": "",
                     "ZOO_4LW_COMMANDS_WHITELIST": "srvr, mntr, ruok", "ZOO_ENABLE_AUTH": "no", "ZOO_ENABLE_QUORUM_AUTH": "no",
                     "ZOO_PORT_NUMBER": "2181", "ZOO_AUTOPURGE_INTERVAL": "1", "ZOO_HEAP_SIZE": "1024", "ALLOW_ANONYMOUS_LOGIN": "yes"}
        script = "pod=$(hostname -s); export ZOO_SERVER_ID=$((${pod##*-} + 1)); exec /entrypoint.sh /run.sh"
        probe, pods = "ZOO_HC_TIMEOUT=2 /opt/bitnami/scripts/zookeeper/healthcheck.sh", []
        for member in ADDRESSES:
            volumes = self.volumes(1001, "tmp", "opt/bitnami/zookeeper/conf", "opt/bitnami/zookeeper/logs", "bitnami/zookeeper")
            pods.append(Container(self, variables, member, (1001, 1001), volumes, read_only=True).start("bash", "-c", script))
            pods[-1].await_line("binding to port").output(f"{probe} && echo ruok | timeout 2 nc -w 2 localhost 2181 | grep imok")
        self.assert_ensemble(pods)
        self.assertEqual(pods[0].execute(f"ZOO_PORT_NUMBER=2182 {probe}").returncode, 1)

    def test_confluents_chart(self):
        variables = {"ZOOKEEPER_SERVERS": ";".join(PODS), "ZOOKEEPER_CLIENT_PORT": "2181", "ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL": "24"}
        script = """export ZOOKEEPER_SERVERS=${ZOOKEEPER_SERVERS/$HOSTNAME.zookeeper-headless/0.0.0.0}
                    ZOOKEEPER_SERVER_ID=$((1 + ${HOSTNAME#*-})) /etc/confluent/docker/run"""
        pods = [Container(self, variables, member, volumes=self.volumes(0, "var/lib/zookeeper/data", "var/lib/zookeeper/log"))
                for member in ADDRESSES]
        self.assert_ensemble([pod.start("bash", "-c", script) for pod in pods])
        pods[0].output("ls /var/lib/zookeeper/data/myid /var/lib/zookeeper/log/version-2/log.*")

    def test_confluents_compose_file_with_sasl(self):
        jaas = 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_kafka="secret"; };'
        options = ("-Djava.security.auth.login.config=/etc/kafka/secrets/jaas -Dzookeeper.4lw.commands.whitelist=ruok "
                   "-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider "
                   "-Dzookeeper.requireClientAuthScheme=sasl")
        container = Container(self, {"ZOOKEEPER_CLIENT_PORT": "32181", "KAFKA_OPTS": options},
                              volumes={"etc/kafka/secrets": self.image.volume(0, {"jaas": jaas})}).start().await_line()
        container.output("echo ruok | nc localhost 32181 | grep imok && cub zk-ready localhost:32181 30")
        self.assertIn("[zookeeper]", container.output("zookeeper-shell localhost:32181 ls /"))
        self.assertNotEqual(container.execute("cub zk-ready localhost:2181 1").returncode, 0)

    def test_the_pods_of_our_manifest_form_an_ensemble(self):
        pod = list(yaml.safe_load_all((RECIPE / "kubernetes.yaml").read_text()))[-1]["spec"]["template"]["spec"]
        (spec,), user, pods = pod["containers"], pod["securityContext"]["runAsUser"], []
        ports = {port["name"]: port["containerPort"] for port in spec["ports"]}
        variables, ready = {each["name"]: each["value"] for each in spec["env"]}, " ".join(spec["readinessProbe"]["exec"]["command"])
        for member in ADDRESSES:
            volumes = self.volumes(user, *(mount["mountPath"] for mount in spec["volumeMounts"]))
            pods.append(Container(self, variables, member, (user, user), volumes, read_only=True).start(*spec["command"]))
            for request in (spec["startupProbe"]["httpGet"], spec["livenessProbe"]["httpGet"]):
                pods[-1].await_line("binding to port").output(f"curl -fs zoo{member}:{ports[request['port']]}{request['path']}")
            if member == 1:
                self.assertEqual(pods[0].execute(ready).returncode, 1)
        self.assert_ensemble(pods)
        self.assertEqual(pods[0].stop(), 0)
        pods[0].start(*spec["command"]).await_line().output(ready)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])  # The first argument, the directory of the built programs, is not needed.
