"""The base of the applications' tests. A scenario is written once, and runs on Vivarium and on Apache ZooKeeper:

    class Job(scenario.Scenario):
        def test_job(self): ...

    class OnVivarium(Job, unittest.TestCase):
        kind = "vivarium"

    class OnApache(Job, unittest.TestCase):
        kind = "apache"
"""
import inspect
import os
import pathlib
import shutil
import signal
import tempfile
import time

import ensemble
import java
import maven
import peers
import recorded_tree


class Scenario:
    """Provides a running `ensemble`, a temporary `folder`, and the `class_path` of the application in the test's own folder.

    All processes are killed when the test ends. If it fails, the ends of their logs are printed, and their files are kept."""
    kind = None
    server_settings = ""  # Additional lines for zoo.cfg.

    def setUp(self):
        self.started = time.monotonic()
        self.class_path = maven.application(pathlib.Path(inspect.getfile(type(self))).parent)
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="vivarium-application-"))
        self.processes = []
        self.ensembles = []
        self.ensemble = self.start_ensemble()

    def run(self, result):
        problems = len(result.errors) + len(result.failures)
        self.folder = None
        try:
            return super().run(result)
        finally:
            if self.folder:
                self.clean_up(failed=len(result.errors) + len(result.failures) > problems)

    def clean_up(self, failed):
        for process in self.processes:
            process.kill()
        for each in self.ensembles:
            each.__exit__(AssertionError if failed else None)

        if not failed:
            shutil.rmtree(self.folder)
            return
        for log in sorted({process.log for process in self.processes}):
            print(f"--- the end of {log}", *log.read_text(errors="replace").splitlines()[-40:], sep="\n")

    def report(self, text):
        """Prints the progress of the scenario."""
        print(f"{time.monotonic() - self.started:5.0f} s  {type(self).__name__}: {text}", flush=True)

    def start_ensemble(self):
        new = ensemble.Ensemble(self.kind, self.server_settings)
        self.ensembles.append(new)
        new.start()
        return new

    def start_java(self, name, main, *arguments, **options):
        """Starts a `java.Java` on the application's class path. Its log is NAME.log in `folder`."""
        self.processes.append(java.Java(self.folder / f"{name}.log", self.class_path, main, *arguments, **options))
        return self.processes[-1]

    def move_to_new_ensemble(self, path):
        """Exports a subtree with `viv`, and replaces `ensemble` with a new one that has imported it. Stop the application first."""
        export = self.folder / "export.json"
        self.ensemble.shell("export", "-f", path, export)
        for server in self.ensemble.servers:
            server.kill()

        self.ensemble = self.start_ensemble()
        self.ensemble.shell("import", export)
        self.report("imported the tree into a new ensemble")

    def record_if_requested(self, name, path, reported):
        """With --record, saves the subtree and what the application has `reported` about it as test data."""
        if os.environ.get("VIV_RECORD"):
            self.ensemble.read(lambda client: recorded_tree.record(client, name, path, reported))

    def hold_if_requested(self, **addresses):
        """With --hold, prints the addresses, waits for SIGINT or SIGTERM, and ends the test. Call it once the application has data."""
        if not os.environ.get("VIV_HOLD"):
            return

        for name, value in {"ZooKeeper": self.ensemble.connect_string(), **addresses, "Logs": self.folder}.items():
            print(f"{name}: {value}")
        print(f"The application is running. To stop it, press Ctrl+C or run: kill {os.getpid()}", flush=True)

        received = []
        for number in signal.SIGINT, signal.SIGTERM:
            signal.signal(number, lambda *_: received.append(True))
        peers.wait_for("a signal", lambda: received, float("inf"))
        self.skipTest("--hold does not run the rest of the scenario")
