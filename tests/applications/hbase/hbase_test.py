"""HBase with a master and a region server on local files: every acknowledged row is read."""
import itertools
import json
import unittest

import peers
import scenario
import workload

ROOT = "/hbase"
# The options that HBase's own start script passes to Java 17.
JAVA_OPTIONS = ["-Dorg.apache.hbase.thirdparty.io.netty.tryReflectionSetAccessible=true",
                *(f"--add-opens=java.base/{package}=ALL-UNNAMED"
                  for package in ("java.io", "java.lang", "java.lang.reflect", "java.nio", "java.util", "java.util.concurrent",
                                  "jdk.internal.misc", "jdk.internal.ref", "sun.nio.ch"))]
SETTINGS = {
    "hbase.cluster.distributed": "true",
    "zookeeper.session.timeout": 20000,
    "zookeeper.recovery.retry": 10,
    # Hadoop's default local file system buffers the log to compute checksums, and so loses rows when a server aborts.
    "fs.file.impl": "org.apache.hadoop.fs.RawLocalFileSystem",
    "hbase.unsafe.stream.capability.enforce": "false",
    "hbase.wal.provider": "filesystem",
    "hbase.master.hostname": "localhost",
    "hbase.unsafe.regionserver.hostname": "localhost",
    "hbase.master.ipc.address": "127.0.0.1",
    "hbase.regionserver.ipc.address": "127.0.0.1",
    "hbase.master.info.port": -1,
    "hbase.regionserver.info.port": -1,
    "hbase.master.wait.on.regionservers.maxtostart": 1,
    "hbase.client.retries.number": 5,
}


class Job(scenario.Scenario):
    def ask(self, command):
        return json.loads(self.client.ask(command))

    def start_process(self, name, main, *arguments):
        return self.start_java(name, main, *arguments, options=JAVA_OPTIONS, heap="512m")

    def start_master(self):
        self.master = self.start_process("master", "org.apache.hadoop.hbase.master.HMaster", "start")

    def start_region_server(self):
        self.region_server = self.start_process("region-server", "org.apache.hadoop.hbase.regionserver.HRegionServer", "start")

    def start_hbase(self):
        master_port, region_server_port = peers.free_ports(2)
        settings = {**SETTINGS, "hbase.zookeeper.quorum": self.ensemble.address, "hbase.rootdir": (self.folder / "data").as_uri(),
                    "hbase.tmp.dir": self.folder / "tmp", "hbase.master.port": master_port, "hbase.regionserver.port": region_server_port}
        properties = "".join(f"<property><name>{name}</name><value>{value}</value></property>\n" for name, value in settings.items())
        (self.folder / "hbase-site.xml").write_text(f"<configuration>\n{properties}</configuration>\n")

        self.start_master()
        self.start_region_server()
        self.ensemble.read(lambda client: peers.wait_for("a master", lambda: client.exists(f"{ROOT}/master"), 300))
        self.client = self.start_process("client", "Rows")
        peers.wait_for("the table", lambda: self.ask("create"), 400)

    def writing(self):
        writer = self.start_process("writer", "Rows")

        def write():
            number = next(self.numbers)
            if json.loads(writer.ask(f"put {number}")):
                self.acknowledged.append(number)

        return workload.repeating(write)

    def registered_servers(self):
        return self.ensemble.read(lambda client: client.get_children(f"{ROOT}/rs"))

    def check_progress(self, event):
        # A region server aborts when its session expires. In production, a supervisor starts it again.
        if not self.registered_servers():
            self.assertEqual(event, "expiring a session")
            self.region_server.process.wait(180)
            self.start_region_server()

        before = len(self.acknowledged)
        peers.wait_for(f"new rows after {event}", lambda: len(self.acknowledged) >= before + 5, 400)
        peers.wait_for(f"the master's list of servers after {event}", lambda: self.ask("servers") == self.registered_servers())
        self.report(f"{len(self.acknowledged)} rows after {event}")

    def check_rows(self):
        self.assertEqual(set(self.acknowledged) - set(self.ask("scan")), set())
        self.report(f"read all {len(self.acknowledged)} acknowledged rows")

    def test_rows(self):
        self.class_path = f"{self.folder}:{self.class_path}"
        self.numbers = itertools.count()
        self.acknowledged = []
        self.start_hbase()
        cluster_id = self.ask("id")
        self.assertTrue(cluster_id)
        # HBase stores its replication peers only in ZooKeeper, so the import must restore this one.
        self.assertTrue(self.ask(f"peer {self.ensemble.address}:/standby"))
        self.hold_if_requested()
        self.record_if_requested("hbase", ROOT, {each: self.ask(each) for each in ("id", "servers", "peers")})

        with self.writing():
            self.check_progress("the start")
            self.ensemble.apply_faults(lambda: f"{ROOT}/rs/{self.registered_servers()[0]}", self.check_progress)

            self.ensemble.expire_owner_of(f"{ROOT}/master")
            self.master.process.wait(180)
            self.start_master()
            self.check_progress("expiring the master's session")
        self.check_rows()

        for process in self.processes:
            process.kill()
        self.move_to_new_ensemble(ROOT)
        self.start_hbase()
        self.assertEqual((self.ask("id"), self.ask("peers")), (cluster_id, ["standby"]))
        with self.writing():
            self.check_progress("the import")
        self.check_rows()


class OnVivarium(Job, unittest.TestCase):
    kind = "vivarium"


class OnApache(Job, unittest.TestCase):
    kind = "apache"


if __name__ == "__main__":
    unittest.main()
