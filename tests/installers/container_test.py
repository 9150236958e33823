"""Tests the container image without a container engine. The environment variable VIV names the program.

make-root creates the image's root file system. Each container is a chroot in a copy of it, with its own process, mount and network
namespaces, and with the settings of the Dockerfile's last stage. A bridge in a private network connects the containers.
The test needs root privileges, and exits with 77 (skipped) without them.
"""
import itertools
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

from bare_root import keep_apart, run, skip

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/interop"))
from certificates import Authority, openssl  # noqa: E402
from peers import VIV, wait_for  # noqa: E402

RECIPE = ROOT / "installers/container"
LAST_STAGE = (RECIPE / "Dockerfile").read_text().split("FROM scratch")[1]
SETTINGS = dict(re.findall(r"^(WORKDIR|USER|ENTRYPOINT|CMD) (.*)$", LAST_STAGE, re.M))
ENVIRONMENT = dict(re.findall(r"^ENV (\w+)=(.*)$", LAST_STAGE, re.M))
ADDRESSES = {f"zoo{number}": f"192.0.2.{number}" for number in (1, 2, 3)}
READY = "PrepRequestProcessor (sid:"
# Resolves the tools here, because a container's PATH does not apply outside it.
UNSHARE, NSENTER = shutil.which("unshare"), shutil.which("nsenter")
numbers = itertools.count()


def setUpModule():
    global folder
    temporary = tempfile.TemporaryDirectory(dir=os.environ.get("TMPDIR", "/var/tmp"))
    unittest.addModuleCleanup(temporary.cleanup)
    folder = pathlib.Path(temporary.name)
    # The mounts of the containers must stay private, even if this test runs in a chroot, where / cannot be made private.
    run("mount", "--bind", "--make-private", folder, folder)
    unittest.addModuleCleanup(run, "umount", "--lazy", folder)
    run(RECIPE / "make-root", VIV, folder / "image")


class Container:
    """A container that exists until the end of a test. `user` is a user ID and a group ID, as for docker run --user."""

    def __init__(self, test, variables, name="zoo1", user=None, volumes=None):
        number = next(numbers)
        self.root, self.log, self.process = folder / f"root{number}", folder / f"log{number}", None
        self.environment = ENVIRONMENT | variables
        user_id, group_id = user or (SETTINGS["USER"],) * 2
        self.identity = [f"--setuid={user_id}", f"--setgid={group_id}"]
        run("cp", "--archive", "--link", folder / "image", self.root)
        (self.root / "etc/hosts").write_text("127.0.0.1 localhost\n" + "".join(f"{at} {host}\n" for host, at in ADDRESSES.items()))
        (self.root / "etc/hosts").chmod(0o644)
        for device in ("dev/null", "dev/urandom"):
            (self.root / device).touch()
        for target, source in {"dev/null": "/dev/null", "dev/urandom": "/dev/urandom", **(volumes or {})}.items():
            if not (self.root / target).exists():
                (self.root / target).mkdir()
            run("mount", "--bind", source, self.root / target)
            test.addCleanup(run, "umount", "--lazy", self.root / target)
        self.connect(test, f"veth{number}", ADDRESSES[name])
        test.addCleanup(self.stop, signal.SIGKILL)

    def connect(self, test, link, address):
        """Creates the container's network namespace, which outlives its processes, and connects it to the bridge."""
        network = folder / link
        network.touch()
        run(UNSHARE, f"--net={network}", "ip", "link", "add", "eth0", "type", "veth", "peer", "name", link, "netns", str(os.getpid()))
        test.addCleanup(run, "umount", network)
        test.addCleanup(run, "ip", "link", "delete", link)
        run("ip", "link", "set", link, "master", "bridge0", "up")
        self.in_network = [NSENTER, f"--net={network}"]
        run(*self.in_network, "ip", "-batch", "-", input=f"link set lo up\naddress add {address}/24 dev eth0\nlink set eth0 up\n")

    def start(self):
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                [*self.in_network, UNSHARE, "--pid", "--fork", "--mount-proc", "--propagation=unchanged", f"--root={self.root}",
                 f"--wd={SETTINGS['WORKDIR']}", *self.identity, *json.loads(SETTINGS["ENTRYPOINT"]), *json.loads(SETTINGS["CMD"])],
                env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        return self

    def await_line(self, text=READY):
        wait_for(f"the log line {text}", lambda: text in self.log.read_text() or self.process.poll() is not None)
        assert text in self.log.read_text(), self.log.read_text()
        return self

    def first_process(self):
        """Returns the ID, as seen from outside, of the container's process 1."""
        children = pathlib.Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children")
        return int(wait_for("the container's first process", children.read_text))

    def stop(self, how=signal.SIGTERM):
        """Signals process 1, and returns its exit status."""
        if self.process and self.process.poll() is None:
            os.kill(self.first_process(), how)
        return self.process and self.process.wait(120)

    def execute(self, command):
        """Runs a shell command as docker exec does."""
        return subprocess.run([NSENTER, f"--target={self.first_process()}", "--mount", "--net", "--pid", "--root", "--wd", *self.identity,
                               "/bin/sh", "-c", command], env=self.environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120)

    def output(self, command):
        """Returns the output of a command. Retries it until it succeeds, because an election can interrupt it."""
        def attempt():
            self.last = self.execute(command)
            return self.last.returncode == 0
        try:
            wait_for(command, attempt, 60)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{self.last.stdout}\n{self.log.read_text()}") from None
        return self.last.stdout

    def user_id(self):
        return int(re.search(r"^Uid:\s+(\d+)", pathlib.Path(f"/proc/{self.first_process()}/status").read_text(), re.M)[1])


class Image(unittest.TestCase):
    def volume(self, owner):
        directory = pathlib.Path(tempfile.mkdtemp(dir=folder))
        os.chown(directory, owner, 0)
        return directory

    def test_it_is_under_40_mb_compressed(self):
        run("tar", "--create", "--gzip", f"--file={folder}/image.tar.gz", f"--directory={folder}/image", ".")
        size = (folder / "image.tar.gz").stat().st_size
        print(f"The compressed image has {size / 1e6:.1f} MB.")
        self.assertLess(size, 40e6)

    def test_it_contains_the_licences_of_its_packages(self):
        notices = folder / "image/usr/share/doc/vivarium/packages"
        packages = re.findall(r"^(\S+) \S+: source ", (notices / "README").read_text(), re.M)
        self.assertLessEqual({"bash", "coreutils", "libc6", "netcat-openbsd"}, set(packages))
        self.assertEqual([package for package in packages if not (notices / f"{package}.txt").is_file()], [])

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
        compose = (RECIPE / "compose.yaml").read_text()
        services = re.findall(r"hostname: (\w+)\n +environment:\n((?: {6}.*\n)+)", compose)
        containers = [Container(self, dict(re.findall(r"(\w+): (.*)", variables)), name) for name, variables in services]
        self.assertEqual(len(containers), 3)
        health_check = " ".join(json.loads(re.search(r"test: (.*)", compose)[1])[1:])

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
        secrets = self.volume(1001)
        authority = Authority(secrets)
        certificate = authority.issue("server", alternatives=",".join(f"DNS:{host},IP:{at}" for host, at in ADDRESSES.items()))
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
            return Container(self, variables | {"ZOO_SERVER_ID": str(sid)} | changes, f"zoo{sid}", (1001, 0),
                             {"tls": secrets, "bitnami": self.volume(1001)}).start()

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
        container = Container(self, {}, user=(0, 0), volumes={"data": self.volume(0)}).start().await_line()
        self.assertEqual((container.user_id(), (container.root / "data/myid").stat().st_uid), (1000, 1000))
        self.assertEqual(container.stop(), 0)

    def test_protection_is_refused_if_the_server_would_read_another_file(self):
        container = Container(self, {"ZOOCFG": "zoo_sample.cfg", "ZOO_CFG_audit_enable": "true"}).start()
        self.assertEqual(container.process.wait(120), 1)
        self.assertIn("ZOO_CFG_audit_enable cannot be applied, because /conf/zoo_sample.cfg", container.log.read_text())

    def test_a_volume_of_another_user_is_reported(self):
        container = Container(self, {}, volumes={"data": self.volume(1001)}).start()
        self.assertEqual(container.process.wait(120), 1)
        self.assertIn("user 1000 cannot write to /data", container.log.read_text())


if __name__ == "__main__":
    if os.geteuid() != 0:
        skip("a chroot requires root privileges")
    keep_apart()
    if subprocess.run(["ip", "link", "add", "bridge0", "up", "type", "bridge"]).returncode != 0:
        skip("this kernel cannot create a network bridge")
    unittest.main()
