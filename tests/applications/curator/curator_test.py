"""Apache Curator's lock, leader latch, cache and service discovery keep their guarantees through the faults."""
import json
import unittest

import peers
import scenario

INSTANCES = {"ann": "127.0.0.1:8080", "bob": "127.0.0.1:8081", "eve": "127.0.0.1:8082"}


def configuration_in(client):
    paths = [f"/shop/config/{name}" for name in client.get_children("/shop/config")]
    return {path: client.get(path)[0].decode() for path in paths}


class Job(scenario.Scenario):
    def start_recipes(self):
        self.recipes = self.start_java("recipes", "Recipes", self.ensemble.address)

    def ask(self, command="status"):
        return json.loads(self.recipes.ask(command))

    def sessions(self):
        return {name: member["session"] for name, member in self.ask()["members"].items()}

    def agreed_status(self):
        """Returns the status of the paused job if the clients, the tree and the summaries all agree. Fails otherwise."""
        status = self.ask()
        members = status["members"]
        self.assertIn(status["holder"], members)
        leaders = [name for name, member in members.items() if member["leads"]]
        self.assertEqual(len(leaders), 1)

        configuration = self.ensemble.read(configuration_in)
        for member in members.values():
            self.assertEqual(member["configuration"], configuration)
            self.assertEqual(member["instances"], INSTANCES)

        self.assertEqual(self.ensemble.summary("/shop/lock")["facts"], {"holder": status["holder"], "waiting": 2})
        self.assertEqual(self.ensemble.summary("/shop/leader")["facts"], {"leader": leaders[0], "waiting": 2})
        rows = self.ensemble.summary("/shop/services")["tables"]["instances"]
        self.assertEqual({row["id"]: (row["address"], row["session"], row["state"]) for row in rows},
                         {name: (INSTANCES[name], member["session"], "enabled") for name, member in members.items()})
        return status

    def work_and_pause(self):
        """Waits until the lock has changed hands several times, pauses the job, and checks the guarantees."""
        before = len(self.ask("resume")["tickets"])
        peers.wait_for("the lock to change hands", lambda: len(self.ask()["tickets"]) > before + 10)
        self.ask("pause")

        status = peers.wait_for("the clients and the summaries to agree", self.agreed_status)
        self.assertEqual(status["violations"], [])
        self.assertEqual(status["tickets"], sorted(set(status["tickets"])), "the lock is granted in the order of the requests")
        return status

    def check(self, fault):
        self.work_and_pause()
        self.ask("resume")
        self.report(f"passed after {fault}")

    def test_job(self):
        self.start_recipes()
        self.check("starting")
        self.hold_if_requested(Subtree="/shop")
        sessions = self.sessions()
        leader = next(name for name, member in self.ask()["members"].items() if member["leads"])

        self.ensemble.apply_faults(lambda: f"/shop/services/orders/{leader}", self.check)
        self.assertEqual([name for name, session in self.sessions().items() if session != sessions[name]], [leader])

        before = self.work_and_pause()
        self.record_if_requested("curator-5.9", "/shop", {"holder": before["holder"], "members": before["members"]})
        self.recipes.kill()
        self.move_to_new_ensemble("/shop")
        self.start_recipes()
        after = peers.wait_for("the clients to start on the copy", self.agreed_status)
        self.assertEqual(after["members"]["ann"]["configuration"], before["members"]["ann"]["configuration"])
        self.assertGreater(after["tickets"][0], before["tickets"][-1])
        self.check("the import")


class OnVivarium(Job, unittest.TestCase):
    kind = "vivarium"


class OnApache(Job, unittest.TestCase):
    kind = "apache"


if __name__ == "__main__":
    unittest.main()
