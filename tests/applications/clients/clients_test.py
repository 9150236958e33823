"""Runs the newest clients for Java, Python, Go and Rust against Vivarium. Go and a current Rust must be installed.

Each client runs the scenarios of tests/interop. The programs for Go and Rust also run against Apache ZooKeeper as the control.
"""
import functools
import glob
import pathlib
import shutil
import subprocess
import sys
import unittest

import maven
import peers
from releases import NEWEST, class_path, run_interop

HERE = pathlib.Path(__file__).resolve().parent
KAZOO = "kazoo==2.11.0"


def build(language, *commands):
    """Runs the commands in a copy of the language's folder, unless they have succeeded before. Returns the copy."""
    sources = "".join(path.read_text() for path in sorted((HERE / language).rglob("*")) if path.is_file())

    def fill(folder):
        shutil.copytree(HERE / language, folder, dirs_exist_ok=True)
        for command in commands:
            maven.run("sh", "-c", command, cwd=folder)

    return maven.cached(sources + repr(commands), fill)


@functools.cache
def go_client():
    return build("go", "! gofmt -l . | grep .", "go vet", "go build") / "client"


@functools.cache
def rust_client():
    return build("rust", "cargo fmt --check", "cargo clippy --target-dir target -- -D warnings", "cargo build --target-dir target",
                 "mv target/debug/client . && rm -r target") / "client"


class Java(unittest.TestCase):
    def test_scenarios(self):
        """Maven Central does not have Apache's recipes, so Debian's run on the newest client."""
        recipes = glob.glob("/usr/share/java/zookeeper-recipes-*[a-z].jar")
        run_interop("java_client_test.py", INTEROP_CLASSPATH=":".join([class_path(NEWEST), *recipes]))


class Kazoo(unittest.TestCase):
    def setUp(self):
        self.library = maven.cached(KAZOO, lambda folder: maven.run(sys.executable, "-m", "pip", "install", "--target", folder, KAZOO))

    def test_requests(self):
        run_interop("kazoo_test.py", PYTHONPATH=str(self.library))

    def test_recipes(self):
        run_interop("kazoo_recipes_test.py", PYTHONPATH=str(self.library))


class Compiled(unittest.TestCase):
    def run_scenario(self, program, ensemble, scenario):
        with subprocess.Popen([program, ensemble.connect_string(), scenario], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              text=True) as client:
            try:
                if scenario == "reconnect":
                    self.assertEqual(client.stdout.readline(), "ready\n")
                    ensemble.leader().kill()
                    ensemble.wait_serving()
                output, _ = client.communicate("go\n", timeout=180)
            finally:
                client.kill()
        self.assertEqual((client.returncode, output), (0, "done\n"))

    def check(self, program):
        for kind in ("vivarium", "apache"):
            with self.subTest(kind), peers.Ensemble([kind] * 3, extra="extendedTypesEnabled=true\n") as ensemble:
                for server in ensemble.servers:
                    server.classpath = class_path(NEWEST)
                ensemble.start()
                self.run_scenario(program, ensemble, "basics")
                self.run_scenario(program, ensemble, "reconnect")

    def test_go(self):
        self.check(go_client())

    def test_rust(self):
        self.check(rust_client())


if __name__ == "__main__":
    unittest.main(verbosity=2)
