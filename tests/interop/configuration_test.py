"""dynamicConfigFile and db.autocreate in mixed ensembles of Vivarium and Apache ZooKeeper servers."""
import re
import unittest

from kazoo.client import KazooClient

import peers

KINDS = ["apache", "apache", "viv"]


def config_node(server):
    """Returns the lines of a server's /zookeeper/config."""
    client = KazooClient(server.address)
    client.start(60)
    try:
        return client.get("/zookeeper/config")[0].decode().splitlines()
    finally:
        client.stop()
        client.close()


class Configuration(unittest.TestCase):
    def move_servers(self, ensemble):
        """Moves the server lines of each zoo.cfg into a dynamic file in Apache's format, and returns them."""
        lines = re.findall(r"(?m)^(server\.(\d+)=[\d.]+:\d+:\d+).*$", ensemble[1].config.read_text())
        servers = [f"{line}:participant;127.0.0.1:{ensemble[int(sid)].client_port}" for line, sid in lines]
        for server in ensemble.servers:
            dynamic = server.config.with_name(f"{server.config.name}.dynamic.10000000a")
            dynamic.write_text("\n".join(servers))
            rest = re.sub(r"(?m)^(server\.|clientPort).*\n", "", server.config.read_text())
            server.config.write_text(f"{rest}dynamicConfigFile={dynamic}\n")
        return servers

    def test_servers_of_a_dynamic_file_are_one_ensemble(self):
        with peers.Ensemble(KINDS, extra="standaloneEnabled=false\nreconfigEnabled=true\n") as ensemble:
            servers = self.move_servers(ensemble)
            ensemble.start()
            for server in ensemble.servers:
                self.assertEqual(config_node(server), servers + ["version=10000000a"], server)

    def test_a_member_with_a_new_disk_is_filled(self):
        with peers.Ensemble(KINDS, extra="db.autocreate=false\n") as ensemble:
            for server in ensemble.servers:  # as zkServer-initialize.sh does
                (server.data / "initialize").write_text("")
            ensemble.start()
            self.assertEqual([(server.data / "initialize").exists() for server in ensemble.servers], [False] * 3)
            client = KazooClient(ensemble[1].address)
            client.start(60)
            client.create("/kept", b"by the others")
            client.stop()
            client.close()
            ours = ensemble[3]
            ours.kill()
            ours.wipe()
            ours.start()
            ensemble.wait_serving()
            client = KazooClient(ours.address)
            client.start(60)
            self.assertEqual(client.get("/kept")[0], b"by the others")
            client.stop()
            client.close()


if __name__ == "__main__":
    unittest.main()
