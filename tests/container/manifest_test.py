"""Validates installers/container/kubernetes.yaml against a real API server. image_test.py runs its command and probes."""
import json
import pathlib
import sys
import unittest

from kubernetes_cluster import Cluster

MANIFEST = pathlib.Path(__file__).resolve().parents[2] / "installers/container/kubernetes.yaml"


class Manifest(unittest.TestCase):
    def test_a_restricted_namespace_accepts_it_and_its_pods(self):
        with Cluster() as cluster:
            cluster.kubectl("label", "namespace", "default", "pod-security.kubernetes.io/enforce=restricted")
            applied = cluster.kubectl("apply", "--validate=strict", "--warnings-as-errors", "-o", "json", "-f", str(MANIFEST))
            headless, service, budget, servers = json.loads(applied.stdout)["items"]
            # The API server validates a pod completely only when it is created, which is normally a controller's job.
            pod = {"apiVersion": "v1", "kind": "Pod", **servers["spec"]["template"]}
            pod["metadata"]["name"] = "zookeeper-0"
            pod["spec"]["volumes"] += [{"name": claim["metadata"]["name"]} for claim in servers["spec"]["volumeClaimTemplates"]]
            cluster.kubectl("create", "-f", "-", stdin=json.dumps(pod))
        self.assertEqual((headless["metadata"]["name"], headless["spec"]["clusterIP"]), (servers["spec"]["serviceName"], "None"))
        for selector in (headless["spec"]["selector"], service["spec"]["selector"], budget["spec"]["selector"]["matchLabels"]):
            self.assertEqual(selector, pod["metadata"]["labels"])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
