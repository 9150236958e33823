"""Reaching a lab through both loopback addresses, and from a second network namespace that stands for a container.

The tests run in a private network with their own /etc/hosts, so no port is opened on the real machine.
"""
import concurrent.futures
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

from lab_setup_test import VIV, LabCase, ports_of, word

SKIPPED = 77
GATEWAY = "192.0.2.1"
HOSTS = f"127.0.0.1 localhost\n::1 localhost\n{GATEWAY} host.docker.internal\n127.0.1.1 this-machine\n"


class Network(LabCase):
    @classmethod
    def setUpClass(cls):
        container = subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; read line"], stdin=subprocess.PIPE,
                                     stdout=subprocess.PIPE)
        cls.addClassCleanup(container.communicate)
        container.stdout.readline()
        cls.enter = ["nsenter", "--target", str(container.pid), "--net"]
        subprocess.run(f"ip link set lo up && ip link add bridge0 type veth peer name eth0 netns {container.pid} && "
                       f"ip address add {GATEWAY}/24 dev bridge0 && ip link set bridge0 up", shell=True, check=True)
        subprocess.run([*cls.enter, "sh", "-c", "ip address add 192.0.2.2/24 dev eth0 && ip link set eth0 up"], check=True)

    def in_container(self, *command):
        return subprocess.run([*self.enter, *command], capture_output=True, text=True, timeout=120, env=self.environment)

    def reachable_from_container(self, port):
        return self.in_container("bash", "-c", f": </dev/tcp/{GATEWAY}/{port}").returncode == 0

    def test_labs_that_start_at_the_same_moment_get_different_default_ports(self):
        def start(lab):
            return ports_of(json.loads(self.ensemble("up", "--detach", "--json", "--lab", lab).stdout)["connectString"])

        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            ports = sum(pool.map(start, (f"{place}lab{number}" for place in ("", "./") for number in range(4))), [])
        self.assertEqual(sorted(ports), [2181 + 100 * lab + server for lab in range(8) for server in range(3)])

    def test_up_names_the_stopped_lab_that_has_the_default_ports(self):
        self.ensemble("up", "--detach", "--lab", "shop", "--servers", "1")
        self.ensemble("down", "--lab", "shop")
        self.assertIn('belong to lab "shop"', self.ensemble("up", "--detach", "--lab", "other", "--servers", "1").stderr)

    def test_a_lab_listens_on_both_loopback_addresses_and_nowhere_else(self):
        for port in self.up():
            self.assertEqual([word(port, "ruok", host) for host in ("127.0.0.1", "::1")], ["imok"] * 2)
            self.assertFalse(self.reachable_from_container(port))

    def test_only_the_client_ports_are_opened(self):
        for address in "0.0.0.0", GATEWAY:
            started = self.ensemble("up", "--detach", "--json", "--dir", address, "--client-port", "0", "--listen", address)
            self.assertIn("without authentication", started.stderr)
            self.ensemble("add-server", "--dir", address)
            lab = json.loads(self.ensemble("status", "--json", "--dir", address).stdout)
            for server in lab["servers"]:
                self.assertEqual([self.reachable_from_container(server[kind]) for kind in ("clientPort", "quorumPort", "electionPort")],
                                 [True, False, False])
                self.assertEqual([word(server["clientPort"], "ruok", host) for host in ("127.0.0.1", "::1")], ["imok"] * 2)
            self.assertFalse(self.reachable_from_container(json.loads((self.home / address / "ensemble.json").read_text())["port"]))
            self.viv("shell", "--server", lab["connectString"], "ls", "/")
            self.ensemble("settings", "--listen", "localhost", "--dir", address)
            self.assertFalse(any(map(self.reachable_from_container, ports_of(lab["connectString"]))))

    def test_the_printed_addresses_and_certificates_work_from_a_container(self):
        self.ensemble("up", "--detach", "--tls", "--sasl", "--client-port", "0")
        for address in GATEWAY, "0.0.0.0":
            self.assertEqual(self.ensemble("settings", "--listen", address).stderr, "")
            client = json.loads(self.ensemble("client-settings", "--json").stdout)
            [remote] = client["remoteConnectStrings"]
            in_compose = re.search('ZOOKEEPER_CONNECT: "(.*)"', client["compose"])[1]
            shell = shlex.split(client["shell"])
            self.viv(*shell[1:], "whoami")
            for server in [*remote.split(","), in_compose]:
                done = self.in_container(VIV, "shell", "-server", server, *shell[4:], "whoami")
                self.assertIn("ip: 192.0.2.2", done.stdout, done)
            for file in "trustStore", "keyStore", "jaasFile":
                target = re.search(f'source: "{re.escape(client[file])}", target: (.*)}}', client["compose"])[1]
                self.assertIn(f"={target}", client["compose"])

    def test_a_host_name_that_resolves_to_a_loopback_address_is_reported(self):
        (self.home / "myid").write_text("1")
        lines = ["dataDir=.", "clientPort=0", "initLimit=5", "syncLimit=5", "server.1=this-machine:2888:3888",
                 "server.2=192.0.2.2:2888:3888", "server.3=192.0.2.2:2889:3889"]
        (self.home / "zoo.cfg").write_text("\n".join(lines))
        self.addCleanup(self.viv, "server", "stop", "zoo.cfg")
        warning = "this-machine resolves to the loopback address 127.0.1.1"
        for command, status in ("check", 0), ("start", 0), ("status", 1):
            self.assertIn(warning, self.viv("server", command, "zoo.cfg", status=status).stderr)
        self.assertIn(warning, (self.home / "viv-server.log").read_text())
        self.assertEqual(self.viv("server", "check", "zoo.cfg", "-Dzookeeper.quorumListenOnAllIPs=true").stderr, "")


def run_in_private_network():
    with tempfile.NamedTemporaryFile("w") as hosts:
        print(HOSTS, file=hosts, flush=True)
        for options in [], ["--map-root-user"]:
            private = ["unshare", "--mount", "--net", *options, "sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"', hosts.name]
            if subprocess.run([*private, "ip", "link", "add", "type", "veth"], check=False).returncode == 0:
                return subprocess.run([*private, sys.executable, *sys.argv], env={**os.environ, "PRIVATE_NETWORK": "1"},
                                      check=False).returncode
    print("This system does not allow private networks.")
    return SKIPPED


if __name__ == "__main__":
    if "PRIVATE_NETWORK" not in os.environ:
        sys.exit(run_in_private_network())
    unittest.main()
