"""Two SolrCloud nodes find every acknowledged document through the faults."""
import io
import itertools
import json
import pathlib
import shutil
import unittest
import urllib.error
import urllib.parse
import urllib.request
import zipfile

import peers
import scenario
import workload

HERE = pathlib.Path(__file__).resolve().parent
ROOT = "/solr"
# Solr stores their states in three forms: as JSON, as compressed JSON, and in the names of znodes.
COLLECTIONS = {"books": {"numShards": 1}, "orders": {"numShards": 2}, "films": {"numShards": 1, "perReplicaState": "true"}}
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def node_name(port):
    return f"127.0.0.1:{port}_solr"


def zipped_configset():
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as files:
        for file in (HERE / "configset").iterdir():
            files.write(file, file.name)
    return archive.getvalue()


def replicas_of(collection):
    """Returns the replicas of a collection in the cluster's status, by their names."""
    return {name: replica for shard in collection["shards"].values() for name, replica in shard["replicas"].items()}


class Solr(scenario.Scenario):
    def request(self, path, body=None, content="application/json", **parameters):
        """Sends a request to the first running node, and returns the response. Raises OSError if it fails."""
        url = f"http://127.0.0.1:{min(self.nodes)}/solr/{path}?{urllib.parse.urlencode(parameters)}"
        try:
            with HTTP.open(urllib.request.Request(url, body, {"Content-Type": content} if body else {}), timeout=300) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            raise OSError(f"{url}: {error.read().decode()[:1000]}") from None

    def administer(self, action, **parameters):
        return self.request("admin/collections", action=action, **parameters)

    def start_node(self, port):
        home = self.folder / f"node{port}"
        home.mkdir(exist_ok=True)
        shutil.copy(HERE / "solr.xml", home)
        options = [f"-DzkHost={self.ensemble.address}{ROOT}", f"-Dport={port}", f"-Dsolr.install.dir={home}", "-DwaitForZk=180"]
        self.nodes[port] = self.start_java(f"node{port}", "Node", home, port, options=options, heap="384m")

    def start_solr(self):
        self.ensemble.shell("create", ROOT)
        self.nodes = {}
        for port in peers.free_ports(2):
            self.start_node(port)
        self.wait_for_cluster()

        self.request("admin/configs", zipped_configset(), "application/octet-stream", action="UPLOAD", name="shop")
        for name, options in COLLECTIONS.items():
            self.administer("CREATE", name=name, replicationFactor=2, **{"collection.configName": "shop"}, **options)
        self.documents = zip(itertools.cycle(COLLECTIONS), map(str, itertools.count()))
        self.acknowledged = {name: set() for name in COLLECTIONS}

    def index_document(self):
        name, number = next(self.documents)
        try:
            self.request(f"{name}/update", json.dumps([{"id": number}]).encode())
        except OSError:  # Solr rejects updates while it has no session or the shard has no leader.
            return
        self.acknowledged[name].add(number)

    def compare_summary(self, name, collection, live_nodes):
        expected = {}
        for replica_name, replica in replicas_of(collection).items():
            state = replica["state"] if replica["node_name"] in live_nodes else "node not live"
            leads = state == "active" and replica.get("leader") == "true"
            expected[replica_name] = (state, "leader" if leads else None, replica["node_name"], replica["core"])

        summary = self.ensemble.summary(f"{ROOT}/collections/{name}")
        rows = summary["tables"]["replicas"]
        self.assertEqual({row["replica"]: (row["state"], row.get("role"), row["node"], row["core"]) for row in rows}, expected)
        inactive = sum(replica["state"] != "active" for replica in replicas_of(collection).values())
        self.assertEqual(summary["facts"], {"shards": len(collection["shards"]), "replicas": len(expected), "notActive": inactive})
        self.assertEqual(summary["warnings"], [], "every shard has a leader")

    def agreed_cluster(self):
        """Returns the cluster's status if all replicas on running nodes are active and the summaries agree. Fails otherwise."""
        cluster = self.administer("CLUSTERSTATUS")["cluster"]
        self.assertCountEqual(cluster["live_nodes"], map(node_name, self.nodes))
        for collection in cluster["collections"].values():
            for replica in replicas_of(collection).values():
                self.assertEqual(replica["state"] == "active", replica["node_name"] in cluster["live_nodes"], replica)

        for name, collection in cluster["collections"].items():
            self.compare_summary(name, collection, cluster["live_nodes"])
        cluster["overseer"] = self.administer("OVERSEERSTATUS")["leader"]
        self.assertEqual(self.ensemble.summary(f"{ROOT}/overseer_elect/election")["facts"]["leader"], cluster["overseer"])
        return cluster

    def wait_for_cluster(self):
        return peers.wait_for("Solr and its summaries to agree", self.agreed_cluster, 300, interval=1)

    def check_documents(self):
        for name in COLLECTIONS:
            expected = set(self.acknowledged[name])
            self.request(f"{name}/update", commit="true")
            found = self.request(f"{name}/select", q="*:*", rows=100000)["response"]["docs"]
            self.assertEqual(expected - {document["id"] for document in found}, set(), f"missing from {name}")

    def check_zookeeper_status(self):
        """Solr's status page sends four-letter words to each server, and parses the responses."""
        status = self.request("admin/zookeeper/status")["zkStatus"]
        self.assertEqual((status["status"], status["mode"], status.get("errors", [])), ("green", "ensemble", []), status)
        self.assertCountEqual([server["zk_server_state"] for server in status["details"]], ["leader", "follower", "follower"])

    def check(self, fault):
        before = {name: len(numbers) for name, numbers in self.acknowledged.items()}
        peers.wait_for("new documents", lambda: all(len(self.acknowledged[name]) > before[name] + 1 for name in before), 300)
        self.wait_for_cluster()
        self.check_documents()
        self.check_zookeeper_status()
        self.report(f"passed after {fault}")

    def sessions(self):
        paths = {node_name(port): f"{ROOT}/live_nodes/{node_name(port)}" for port in self.nodes}
        return self.ensemble.read(lambda client: {node: client.exists(path).ephemeralOwner for node, path in paths.items()})


class Job(Solr):
    def survive_server_faults(self):
        sessions, overseer = self.sessions(), self.wait_for_cluster()["overseer"]
        self.ensemble.apply_faults(lambda: f"{ROOT}/live_nodes/{overseer}", self.check)
        self.assertEqual([node for node, session in self.sessions().items() if session != sessions[node]], [overseer])

    def survive_killed_overseer(self):
        overseer = self.wait_for_cluster()["overseer"]
        port = next(port for port in self.nodes if node_name(port) == overseer)
        self.nodes.pop(port).kill()
        self.check("killing the overseer")
        self.record_if_requested("solr", ROOT, self.wait_for_cluster())

        self.start_node(port)
        self.check("restarting that node")

    def survive_import(self):
        # A counter in ZooKeeper names the replicas, so the name of a deleted one must not be used again.
        self.administer("ADDREPLICA", collection="books", shard="shard1", waitForFinalState="true")
        used = replicas_of(self.wait_for_cluster()["collections"]["books"]).keys()
        newest = max(used, key=lambda name: int(name.removeprefix("core_node")))
        self.administer("DELETEREPLICA", collection="books", shard="shard1", replica=newest)
        for node in self.nodes.values():
            node.kill()

        self.move_to_new_ensemble(ROOT)
        for port in self.nodes:
            self.start_node(port)
        self.assertCountEqual(self.wait_for_cluster()["collections"], COLLECTIONS)
        self.check_documents()

        self.administer("ADDREPLICA", collection="books", shard="shard1", waitForFinalState="true")
        self.assertEqual(len(replicas_of(self.wait_for_cluster()["collections"]["books"]).keys() - used), 1)
        with workload.repeating(self.index_document):
            self.check("the import")

    def test_job(self):
        self.start_solr()
        with workload.repeating(self.index_document):
            self.check("starting")
            self.hold_if_requested(Subtree=ROOT, Solr=" ".join(f"http://127.0.0.1:{port}/solr" for port in self.nodes))
            self.survive_server_faults()
            self.survive_killed_overseer()
        self.survive_import()


class OnVivarium(Job, unittest.TestCase):
    kind = "vivarium"


class OnApache(Job, unittest.TestCase):
    kind = "apache"


class FromApacheToVivarium(Solr, unittest.TestCase):
    kind = "apache"

    def test_replacing_one_server_at_a_time(self):
        self.start_solr()
        sessions = self.sessions()
        with workload.repeating(self.index_document):
            self.ensemble.replace_with_vivarium(self.check)
        self.assertEqual(self.sessions(), sessions)


if __name__ == "__main__":
    unittest.main()
