"""The summary command on the znodes of running kazoo clients and of Vivarium's own recipes."""
import json
import subprocess
import unittest

from kazoo.client import KazooClient
from kazoo.security import make_digest_acl

import peers
from kazoo_recipes_test import in_thread
from recipes_test import Person


class Summaries(peers.EnsembleTest):
    def setUp(self):
        self.server = self.ensemble.leader().address
        self.root = "/" + self.id().rsplit("_", 1)[1]
        self.zk = self.client()

    def client(self):
        client = KazooClient(hosts=self.server, timeout=30.0)
        client.start(timeout=30)
        self.addCleanup(client.close)
        self.addCleanup(client.stop)
        return client

    def summary(self, status=0):
        ran = subprocess.run([peers.VIV, "shell", "-server", self.server, "summary", self.root, "--json"],
                             capture_output=True, text=True, timeout=60)
        self.assertEqual(ran.returncode, status, ran.stderr)
        return json.loads(ran.stdout)

    def contenders(self, status=0):
        return [(row.get("value"), row.get("state")) for row in self.summary(status)["tables"]["contenders"]]

    def wait_for_children(self, path, count):
        peers.wait_for(f"{count} children", lambda: self.zk.exists(path) and len(self.zk.get_children(path)) == count)

    def test_a_plain_lock_behind_a_reader_is_not_called_waiting(self):
        self.assertTrue(self.zk.ReadLock(self.root, "ann").acquire(timeout=30))
        self.assertTrue(self.client().Lock(self.root, "eve").acquire(timeout=30))
        self.assertEqual(self.contenders(), [("ann", "reading"), ("eve", None)])
        self.assertIn("A plain Lock", self.summary()["warnings"][0])

    def test_kazoo_and_vivarium_share_one_line(self):
        reader = self.zk.ReadLock(self.root, "ann")
        reader.acquire()
        bob, eve = Person(self.server, 30000), Person(self.server, 30000)
        self.addCleanup(bob.end)
        self.addCleanup(eve.end)
        bob.say(f"lock read {self.root} bob").hears("lock held")
        eve.say(f"lock write {self.root} eve")
        self.wait_for_children(self.root, 3)
        self.assertEqual(self.contenders(), [("ann", "reading"), ("bob", "reading"), ("eve", None)])
        self.assertEqual(self.summary()["tables"]["contenders"][0]["session"], hex(self.zk.client_id[0]))
        reader.release()
        bob.say("release").hears("released")
        eve.hears("lock held")
        self.assertEqual(self.summary()["facts"], {"holder": "eve", "waiting": 0})

    def test_a_holder_that_is_protected(self):
        self.zk.create(self.root)
        self.zk.create(self.root + "/b__lock__", b"ann", [make_digest_acl("ann", "x", all=True)], ephemeral=True, sequence=True)
        self.zk.create(self.root + "/a__lock__", b"bob", ephemeral=True, sequence=True)
        self.assertEqual(self.contenders(status=5), [(None, "holding"), ("bob", "waiting")])

    def test_kazoos_semaphore(self):
        held = self.zk.Semaphore(self.root, "ann")
        held.acquire()
        waiting = in_thread(self.client().Semaphore(self.root, "bob").acquire)
        self.wait_for_children(self.root + "-__lock__", 1)
        self.assertEqual([state for _, state in self.contenders()], ["holding", "waiting"])
        held.release()
        self.assertTrue(waiting.result())
        self.assertEqual(self.contenders(), [("bob", "holding")])

    def test_kazoos_queue_and_that_nothing_is_written(self):
        queue = self.zk.LockingQueue(self.root)
        for value, priority in (b"later", 200), (b"urgent", 5), (b"usual", 100):
            queue.put(value, priority)
        self.assertEqual(queue.get(), b"urgent")
        before = self.zk.set(self.root, b"").mzxid
        summary = self.summary()
        self.assertEqual([row["value"] for row in summary["tables"]["entries"]], ["urgent", "usual", "later"])
        self.assertEqual(summary["facts"]["taken"], 1)
        # The only transactions in between open and close the shell's session.
        self.assertLessEqual(self.zk.set(self.root, b"").mzxid, before + 3)


if __name__ == "__main__":
    unittest.main()
