"""Connects to Apache servers through the real kubectl and API server, and a stand-in for the kubelet.

    kubernetes_test.py BIN_DIR [TEST...]
"""

import json
import os
import shutil
import signal
import subprocess
import sys
import unittest
from pathlib import Path

from kubernetes_cluster import Cluster
from kubernetes_kubelet import kubelet

sys.path.append(str(Path(__file__).parent.parent / "interop"))
import peers  # noqa: E402

BIN = Path(sys.argv.pop(1)).resolve()


def children(process):
    """Returns the command line of each child, by its process ID."""
    listed = subprocess.run(["ps", "-ww", "-o", "pid=,args=", "--ppid", str(process.pid)], capture_output=True, text=True)
    return {int(line.split()[0]): line for line in listed.stdout.splitlines()}


def has_ended(pid):
    return subprocess.run(["ps", "-o", "stat=", "-p", str(pid)], capture_output=True).stdout[:1] in (b"", b"Z")


class OnKubernetes(unittest.TestCase):
    """Three pods whose configuration lists loopback addresses. Only their AdminServers report their IDs."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster())
        cls.ensemble = cls.enterClassContext(peers.Ensemble(["apache"] * 3, tick_ms=1000))
        cls.servers = {f"zk-{server.sid - 1}": server for server in cls.ensemble.servers}
        cls.ports = {}
        for (name, server), admin in zip(cls.servers.items(), peers.free_ports(3)):
            settings = f"admin.enableServer=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort={admin}"
            server.config.write_text(server.config.read_text().replace(peers.WORDS, settings))
            cls.ports[name] = {2181: server.client_port, 8080: admin}
        status = {"addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
                  "daemonEndpoints": {"kubeletEndpoint": {"Port": cls.enterClassContext(kubelet(cls.cluster, cls.ports))}}}
        cls.create("Node", metadata={"name": "node"}, status=status)
        cls.create("Namespace", metadata={"name": "shop"})
        for name in cls.servers:
            cls.create_pod(name)
        cls.ensemble.wait_serving()
        # The programs under test can find only this kubectl and this cluster.
        home = cls.cluster.directory
        (home / "kubectl").symlink_to(shutil.which("kubectl"))
        cls.environment = {"PATH": str(home), "HOME": str(home), "KUBECONFIG": cls.cluster.kubeconfig, "LANG": "C.UTF-8",
                           "VIV_CLUSTER_PROGRAMS": f"{home}/", "QT_QPA_PLATFORM": "offscreen"}

    @classmethod
    def create(cls, kind, **fields):
        cls.cluster.kubectl("create", "-f-", stdin=json.dumps({"apiVersion": "v1", "kind": kind, **fields}))

    @classmethod
    def create_pod(cls, name):
        owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "zk", "uid": "1"}
        container = {"name": "zookeeper", "image": "zookeeper"}
        ports = [{"name": "client", "containerPort": 2181}, {"name": "http-admin", "containerPort": 8080}]
        cls.create("Pod", metadata={"name": name, "namespace": "shop", "labels": {"app": "zk"}, "ownerReferences": [owner]},
                   spec={"nodeName": "node", "hostname": name, "subdomain": "hs", "containers": [{**container, "ports": ports}]})
        cls.servers[name].start()
        status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}],
                  "containerStatuses": [{**container, "restartCount": 2}]}
        cls.cluster.kubectl("patch", "pod", name, "-nshop", "--subresource=status", "-p", json.dumps({"status": status}))

    def viv(self, command, target, *words, status=0):
        ran = subprocess.run([BIN / "viv", command, "--server", f"kubernetes:{target}", *words],
                             env=self.environment, capture_output=True, text=True, timeout=120)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran.stderr if status else ran.stdout

    def start(self, program, *words):
        process = self.enterContext(subprocess.Popen([BIN / program, *words], env=self.environment, text=True,
                                                     stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT))
        self.addCleanup(process.kill)
        return process

    def grant(self, role, verbs, resource):
        self.cluster.kubectl("create", "role", role, "-nshop", f"--verb={verbs}", f"--resource={resource}")
        self.cluster.kubectl("create", "rolebinding", role, "-nshop", f"--role={role}", "--user=viewer")

    def test_health_reports_every_pod(self):
        report = json.loads(self.viv("health", "zk", "--json", "--timeout=20"))
        self.assertEqual([(member["id"], member["pod"]) for member in report["members"]],
                         [(server.sid, {"name": name, "ready": True, "restarts": 2}) for name, server in self.servers.items()])
        self.assertEqual((report["quorum"]["serving"], report["missing"]), (3, []))

    def test_a_disabled_admin_server_does_not_hide_its_member(self):
        self.addCleanup(self.ports["zk-1"].update, {8080: self.ports["zk-1"].pop(8080)})
        text = " ".join(self.viv("health", "zk.shop", "--timeout=20", "--verbose").split())
        self.assertIn("Quorum: 3 of 3", text)
        self.assertIn("pod zk-1 refused the connection to port 8080", text)

    def test_each_failure_has_its_remedy_and_reading_and_forwarding_suffice(self):
        self.assertIn("Log in to the cluster again", self.viv("shell", "zk.shop@expired", "ls", "/", status=3))
        self.assertIn("Choose another namespace", self.viv("health", "zk.default", status=3))
        self.assertIn("Enter a namespace", self.viv("health", "zk@viewer", status=3))
        self.assertIn("get and list on pods", self.viv("health", "zk.shop@viewer", status=3))
        self.grant("read", "get,list", "pods")
        self.assertIn("get and create on pods/portforward", self.viv("health", "zk.shop@viewer", status=3))
        self.grant("forward", "get,create", "pods/portforward")
        self.assertIn("quota", self.viv("shell", "zk.shop@viewer/zookeeper", "ls", "/"))
        self.assertEqual(self.viv("shell", "zk.shop@viewer", "srvr").count("follower"), 2)

    def test_the_session_survives_its_forward_and_no_forward_survives_the_shell(self):
        shell = self.start("viv", "shell", "--keep-going", "--server", "kubernetes:zk")

        def ask(line):
            print(line, file=shell.stdin, flush=True)
            return shell.stdout.readline()
        self.assertIn("Created", ask("create -e /mine alive"))
        (pid, command), = [each for each in children(shell).items() if "port-forward" in each[1]]
        self.assertIn("--address=127.0.0.1", command)
        os.kill(pid, signal.SIGKILL)
        peers.wait_for("the forward to end", lambda: pid not in children(shell), 30)
        peers.wait_for("the same session", lambda: "alive" in ask("get /mine"), 30)
        running = children(shell)
        self.assertTrue(running)
        shell.kill()
        peers.wait_for("the children to end", lambda: all(map(has_ended, running)), 30)

    def test_the_window_recovers_after_the_pod_of_the_leader_is_replaced(self):
        window = self.start("window_connections_test", "--gtest_filter=ContainersWindow.OperateShowsEveryPod*")
        printed = ""
        for line in window.stdout:
            printed += line
            verb, _, name = line.strip().partition(" ")
            if verb == "DELETE":
                self.cluster.kubectl("delete", "pod", name, "-nshop", "--force")
                self.servers[name].kill()
            elif verb == "CREATE":
                self.create_pod(name)
        self.assertEqual(window.wait(), 0, printed)
        self.assertIn("CREATE", printed)


if __name__ == "__main__":
    unittest.main()
