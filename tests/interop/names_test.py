"""Tests host names with several addresses: an ensemble that uses them, a client whose first address does not serve, a DNS
server that does not respond, and a name that only resolves later. The test uses its own /etc/hosts, DNS server and network
namespace if the system allows it."""
import os
import re
import select
import socket
import subprocess
import sys
import tempfile
import threading
import unittest

import peers

HOSTS = "127.0.0.1 localhost\n::1 localhost\n127.0.0.1 twofold\n127.0.0.2 twofold\n"
RESOLVER = "nameserver 127.0.0.1\noptions timeout:30 attempts:5\n"
MOUNT = 'mount --bind "$1" /etc/hosts && mount --bind "$2" /etc/resolv.conf && ip link set lo up && shift 2 && exec "$@"'
SKIPPED = 77


class Names(unittest.TestCase):
    def test_servers_that_call_one_another_localhost(self):
        with peers.Ensemble(["apache", peers.OURS, "apache"]) as ensemble:
            for server in ensemble.servers:
                text = re.sub(r"(server\.\d+=)127\.0\.0\.1", r"\1localhost", server.config.read_text())
                server.config.write_text(text)
            ensemble.start()
            for server in ensemble.servers:  # the smaller id is called back, the larger one calls
                server.stop()
                ensemble.wait_serving(seconds=30)
                server.start()
                ensemble.wait_serving(seconds=30)

    def test_a_client_tries_each_address(self):
        with peers.Ensemble([peers.OURS]) as ensemble:
            server = ensemble.servers[0]
            server.config.write_text(server.config.read_text().replace("clientPortAddress=127.0.0.1",
                                                                       "clientPortAddress=127.0.0.2"))
            with socket.create_server(("127.0.0.1", server.client_port)) as closing:
                server.start()
                threading.Thread(target=self.close_all, args=(closing,), daemon=True).start()
                shell = subprocess.run([peers.VIV, "shell", "-server", f"twofold:{server.client_port}", "ls", "/"],
                                       capture_output=True, text=True, timeout=60)
                self.assertIn("zookeeper", shell.stdout, shell.stderr)

    def test_a_name_that_nobody_answers_for_holds_up_no_other(self):
        with peers.Ensemble([peers.OURS]) as ensemble, socket.socket(type=socket.SOCK_DGRAM) as silent:
            port = ensemble.start().client_port
            silent.bind(("127.0.0.1", 53))

            def listed_though_it_was_asked():  # The order of the names is random.
                shell = subprocess.run([peers.VIV, "shell", "-timeout", "4000", "-server", f"slow.test:{port},twofold:{port}",
                                        "ls", "/"], capture_output=True, text=True, timeout=60)
                self.assertIn("zookeeper", shell.stdout, shell.stderr)
                return select.select([silent], [], [], 0)[0]
            self.assertTrue(any(listed_though_it_was_asked() for _ in range(40)))

    def test_a_server_whose_own_name_is_known_only_after_its_start(self):
        with peers.Ensemble([peers.OURS] * 3, extra="electionPortBindRetry=0\n") as ensemble:
            late = ensemble.servers[0]
            late.config.write_text(late.config.read_text().replace("server.1=127.0.0.1", "server.1=late"))
            for server in ensemble.servers:
                server.start()
            peers.wait_for("it to look for its name", lambda: "Cannot resolve this server's host name" in late.log_text(), 60)
            with open(os.environ["NAMES_HOSTS"], "a", encoding="ascii") as hosts:
                print("127.0.0.1 late", file=hosts)
            ensemble.wait_serving(seconds=60)

    @staticmethod
    def close_all(listener):
        """Behaves like a server without a quorum."""
        try:
            while True:
                listener.accept()[0].close()
        except OSError:
            pass


def inside():
    """Runs the tests again in a private namespace."""
    with tempfile.NamedTemporaryFile("w") as hosts, tempfile.NamedTemporaryFile("w") as resolver:
        print(HOSTS, file=hosts, flush=True)
        print(RESOLVER, file=resolver, flush=True)
        apart = ["unshare", "--mount", "--net", "sh", "-c", MOUNT, "sh", hosts.name, resolver.name]
        if subprocess.run([*apart, "true"], check=False).returncode:
            print("this system lets nobody here have an /etc/hosts of his own")
            return SKIPPED
        return subprocess.run([*apart, sys.executable, *sys.argv], env={**os.environ, "NAMES_HOSTS": hosts.name},
                              check=False).returncode


if __name__ == "__main__":
    if "NAMES_HOSTS" not in os.environ:
        sys.exit(inside())
    unittest.main(verbosity=2)
