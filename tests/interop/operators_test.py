"""Servers survive what operators do to their files: backups, restores, purge jobs, moved directories and emptied members.

Each seed applies the habits in a random order, with random details, to one standalone server or one ensemble. The test records
every acknowledged write, and compares the record with what each server returns after each habit:

- After a safe habit, every server has every write. The same seeds run on Apache ZooKeeper, which shows that the habit is safe.
- After a mistake, a standalone Vivarium server has every write or refuses to start. Its remedy has at most three lines, and works.
  Apache ZooKeeper lacks writes after the same mistake, which shows that the refusal is justified.
- A member that has lost data does not vote until it has synchronised, also in a mixed ensemble.
- viv inspect check predicts every start of a Vivarium server.

VIV_SEEDS sets the number of seeds."""
import contextlib
import random
import struct
import subprocess
import unittest

import habits
import peers
from machines import Machine
from raw import session_at, text
from seeds import seed_range

GET_CHILDREN, SYNC, NODE_EXISTS = 8, 9, -110
NOT_VOTING = "does not vote"


class Site:
    """The servers of one seed, and the names of the znodes whose creation they have acknowledged."""

    def __init__(self, test, ensemble, seed):
        self.test, self.seed = test, seed
        self.random = random.Random(seed)
        self.machines = [Machine(server, separate_logs=seed % 2 == 1) for server in ensemble.servers]
        self.acknowledged, self.writes, self.last_zxid = set(), 0, 0
        self.extra = ""  # Settings for the next starts.
        self.unverified = {}  # The predictions for the servers that are starting.

    def begin(self, habit):
        """Gives each habit its own random numbers, so that both kinds of server get the same details."""
        self.random = random.Random(f"{self.seed} {habit.__name__}")

    def running(self):
        return [machine for machine in self.machines if machine.server.process]

    @contextlib.contextmanager
    def session(self, machine):
        client = session_at(machine.server, 60000)
        client.socket.settimeout(60)
        with client.socket:
            yield client
            with contextlib.suppress(ConnectionError):  # Apache may close the connection before it responds.
                client.close()

    def write(self, count=3):
        names = [f"w{self.writes + number}" for number in range(count)]
        self.writes += count

        def create_all():
            with self.session(self.running()[0]) as client:
                responses = [client.create("/" + name, bytes(200)) for name in names]
            self.last_zxid = responses[-1][1]
            return all(error in (0, NODE_EXISTS) for error, _, _ in responses)
        peers.wait_for("the writes", create_all)
        self.acknowledged.update(names)

    def served(self, machine):
        """Returns the names of the test's znodes on a server that has caught up with its leader."""
        def read():
            with self.session(machine) as client:
                client.request(SYNC, text("/"))
                error, _, body = client.request(GET_CHILDREN, text("/") + b"\0")
            return error == 0 and body

        body, offset, names = peers.wait_for(f"a read from {machine}", read), 4, set()
        while offset < len(body):
            size = struct.unpack_from(">i", body, offset)[0]
            names.add(body[offset + 4:offset + 4 + size].decode())
            offset += 4 + size
        return names - {"zookeeper"}

    def expect_all(self):
        for machine in self.running():
            self.test.assertEqual(self.served(machine), self.acknowledged, f"{machine} printed:\n{machine.output()}")

    def expect_at_least(self, names):
        """Checks the result of an intended loss, and then forgets the lost writes."""
        served = self.served(self.running()[0])
        self.test.assertEqual((names - served, served - self.acknowledged), (set(), set()), "missing and unexpected znodes")
        self.acknowledged = served

    def stop(self, *machines):
        for machine in machines or self.machines:
            self.random.choice((machine.server.stop, machine.server.kill))()

    def launch(self, machine):
        """Starts a server, and returns false if it refuses to run."""
        machine.configure(self.extra)
        is_ours, is_new = machine.server.kind == "vivarium", not machine.files()
        predicted, report = machine.check() if is_ours else (None, "")
        machine.launch()

        is_ready = machine.serves if machine.server.sid is None else machine.responds
        peers.wait_for(f"{machine} to run or exit", lambda: machine.has_exited() or is_ready())
        runs = not machine.has_exited()
        if runs:
            machine.undo_steps.clear()
        else:
            machine.server.kill()

        # The check has no verdict on directories without any files.
        if is_ours and not (is_new and predicted is None):
            self.unverified[machine] = predicted, report
            if not runs:
                self.verify_prediction(machine)
        return runs

    def verify_prediction(self, machine):
        """Compares the verdict of viv inspect check with the start that followed it, once the server serves or has exited."""
        predicted, report = self.unverified.pop(machine)
        if not machine.server.process:
            outcome = "fails"
        elif predicted == "rejoins":
            outcome = peers.wait_for(f"{machine} to report its loss", lambda: NOT_VOTING in machine.output() and "rejoins", 60)
        else:
            outcome = "rejoins" if NOT_VOTING in machine.output() else "starts"
        self.test.assertEqual(predicted, outcome, f"{machine} printed:\n{machine.output()}\nThe check printed:\n{report}")

    def start(self, *machines):
        """Starts these servers, or all stopped ones, and waits until every running server serves."""
        for machine in machines or [machine for machine in self.machines if not machine.server.process]:
            self.test.assertTrue(self.launch(machine), f"{machine} does not start:\n{machine.output()}")

        running = self.running()
        peers.wait_for("all servers to serve", lambda: any(map(Machine.has_exited, running)) or all(map(Machine.serves, running)))
        for machine in running:
            self.test.assertFalse(machine.has_exited(), f"{machine} has exited:\n{machine.output()}")
            if machine in self.unverified:
                self.verify_prediction(machine)

    def restart(self, *machines):
        self.stop(*machines)
        self.start(*machines)

    def back_up_while_writing(self, machine):
        """Returns the backup, and the writes that were acknowledged before it began."""
        before = set(self.acknowledged)
        return machine.back_up(random.Random(self.random.random()), between=lambda: self.write(1)), before


class Operators(unittest.TestCase):
    def each_site(self, kinds, seeds, run):
        for seed in seed_range(seeds, default_first=3):  # Seed 3 has a dataLogDir and frequent snapshots.
            # The limits are long, so that a busy machine causes no elections.
            with self.subTest(seed=seed), peers.Ensemble(kinds, init_limit=120, sync_limit=120) as ensemble:
                site = Site(self, ensemble, seed)
                site.extra = "snapCount=20\n" if seed % 4 >= 2 else ""  # Snapshots then begin during the backups.
                site.start()
                site.write()
                run(site)

    def apply(self, site, chosen, machines=None):
        for habit in random.Random(site.seed).sample(chosen, len(chosen)):
            print(f"Seed {site.seed}: {habit.__name__}", flush=True)
            site.begin(habit)
            habit(site, site.random.choice(machines or site.machines))
            site.expect_all()
            site.write()
            site.expect_all()

    def make_mistakes(self, site):
        (machine,), site.extra = site.machines, ""
        for mistake in random.Random(site.seed).sample(habits.MISTAKES, len(habits.MISTAKES)):
            print(f"Seed {site.seed}: {mistake.__name__}", flush=True)
            site.begin(mistake)
            if mistake in habits.NEED_SEPARATE_LOGS and machine.logs == machine.data:
                habits.move_the_logs_to_a_new_directory(site, machine)
            habits.make_mistake(site, machine, mistake)
            site.expect_all()

    def test_a_standalone_server_survives_safe_habits(self):
        self.each_site(["vivarium"], 4, lambda site: self.apply(site, habits.SAFE_ON_ONE_SERVER))

    def test_a_standalone_apache_server_survives_the_same_habits(self):
        self.each_site(["apache"], 1, lambda site: self.apply(site, habits.SAFE_ON_ONE_SERVER))

    def test_a_standalone_server_refuses_to_start_after_mistakes(self):
        self.each_site(["vivarium"], 4, self.make_mistakes)

    def test_a_standalone_apache_server_loses_writes_after_the_same_mistakes(self):
        self.each_site(["apache"], 1, self.make_mistakes)

    def test_a_server_refuses_the_directory_of_a_running_apache_server(self):
        def start_on_another_port(site):
            apache = site.machines[0].server
            copy = apache.config.with_name("copy.cfg")
            copy.write_text(f"{apache.config.read_text()}clientPort=0\n")

            for state in "with an open log", "before its first write":
                done = subprocess.run([peers.VIV, "server", "run", copy], capture_output=True, text=True, timeout=30)
                self.assertEqual(done.returncode, 1, state)
                self.assertIn(f"in use by Apache ZooKeeper (process {apache.process.pid})", done.stdout, state)

                apache.kill()
                apache.start()
                peers.wait_for("Apache ZooKeeper to serve", site.machines[0].serves, 120)

        self.each_site(["apache"], 1, start_on_another_port)

    def test_an_ensemble_survives_safe_habits(self):
        self.each_site(["vivarium"] * 3, 4, lambda site: self.apply(site, habits.SAFE_IN_AN_ENSEMBLE))

    def test_an_apache_ensemble_survives_the_same_habits(self):
        self.each_site(["apache"] * 3, 1, lambda site: self.apply(site, habits.SAFE_IN_AN_ENSEMBLE))

    def test_an_ensemble_survives_purges_and_damage_before_an_election(self):
        self.each_site(["vivarium"] * 3, 2, lambda site: self.apply(site, habits.UNSAFE_IN_AN_APACHE_ENSEMBLE))

    def test_a_running_server_survives_the_deletion_of_its_open_log(self):
        self.each_site(["vivarium"], 3, lambda site: self.apply(site, [habits.purge_only_the_logs_of_running_servers]))

    def test_running_servers_replace_their_deleted_snapshots(self):
        for size in 1, 3:
            self.each_site(["vivarium"] * size, 2, lambda site: self.apply(site, [habits.purge_running_servers_by_age]))

    def test_a_damaged_member_rejoins_apache_servers_without_voting(self):
        # Its ID is the highest, so it would win an election against an equal history.
        self.each_site(["apache", "apache", "vivarium"], 1,
                       lambda site: self.apply(site, [habits.damage_the_member_that_would_win_the_election], site.machines[-1:]))


if __name__ == "__main__":
    unittest.main(buffer=True)
