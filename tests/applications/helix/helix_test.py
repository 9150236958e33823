"""Helix with a controller and three workers: no shard has two leaders, and each has one after every rebalance."""
import unittest

import peers
import scenario

ROOT = "/shop"
SHARDS = [f"orders_{number}" for number in range(6)]
WORKERS = ["ann_1", "bob_2", "eve_3"]  # Helix expects the form HOST_PORT, but does not connect to it.
JAVA_OPTIONS = ["-Dzk.session.timeout=20000", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"]


class Job(scenario.Scenario):
    def start_member(self, name, kind="PARTICIPANT"):
        return self.start_java(name, "Member", self.ensemble.address, name, kind, options=JAVA_OPTIONS)

    def start_admin(self):
        self.admin = self.start_java("admin", "Admin", self.ensemble.address, options=JAVA_OPTIONS)

    def start_members(self):
        self.start_member("controller", "CONTROLLER")
        self.workers = {name: self.start_member(name) for name in WORKERS}

    def record_loss(self, worker):
        """Marks a worker's replicas as offline. Call it if the worker cannot do so, because it is dead or about to be cut off."""
        with open(self.transitions, "a") as transitions:
            transitions.write("".join(f"{shard} {worker} OFFLINE\n" for shard in SHARDS))

    def replay(self):
        """Replays the workers' own transitions. Returns the state of each replica, and the transitions that added a second leader."""
        replicas, conflicts = {}, []
        for line in self.transitions.read_text().splitlines():
            shard, worker, state = line.split()
            replicas[shard, worker] = state
            if sum(replicas.get((shard, each)) == "LEADER" for each in WORKERS) > 1:
                conflicts.append(line)
        return replicas, conflicts

    def leaders(self):
        return {shard: worker for (shard, worker), state in self.replay()[0].items() if state == "LEADER"}

    def is_balanced(self):
        # Helix spreads the replicas over all workers, but a worker may have only standby replicas.
        busy = {worker for (_, worker), state in self.replay()[0].items() if state in ("LEADER", "STANDBY")}
        self.assertEqual(busy, set(self.workers))

        leaders = self.leaders()
        self.assertEqual(sorted(leaders), SHARDS)
        self.assertCountEqual(self.admin.ask("leaders").split(), [f"{shard}={worker}" for shard, worker in leaders.items()])
        return True

    def check(self, event):
        peers.wait_for(f"a leader for each shard after {event}", self.is_balanced)
        self.assertEqual(self.replay()[1], [], f"Shards had two leaders after {event}.")
        self.report(f"{len(self.workers)} workers serve all shards after {event}")

    def check_rebalancing(self, event):
        """Stops or starts a worker, to check that the controller and the other workers still react."""
        self.check(event)
        name = WORKERS[-1]
        if name in self.workers:
            self.workers.pop(name).kill()
            self.record_loss(name)
            self.check(f"killing {name}")
        else:
            self.workers[name] = self.start_member(name)
            self.check(f"starting {name}")

    def worker_to_expire(self):
        self.record_loss(WORKERS[0])
        return f"{ROOT}/LIVEINSTANCES/{WORKERS[0]}"

    def test_shards(self):
        self.transitions = self.folder / "transitions.txt"
        self.transitions.touch()
        self.start_admin()
        self.admin.ask(f"create {len(SHARDS)} {' '.join(WORKERS)}")
        self.start_members()
        self.check("the start")
        self.hold_if_requested()
        self.record_if_requested("helix", ROOT, self.leaders())

        self.ensemble.apply_faults(self.worker_to_expire, self.check_rebalancing)

        for process in self.processes:
            process.kill()
        for name in WORKERS:
            self.record_loss(name)
        self.move_to_new_ensemble(ROOT)
        self.start_admin()
        self.start_members()
        self.check("the import")


class OnVivarium(Job, unittest.TestCase):
    kind = "vivarium"


class OnApache(Job, unittest.TestCase):
    kind = "apache"


if __name__ == "__main__":
    unittest.main()
