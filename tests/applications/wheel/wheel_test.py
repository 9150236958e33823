"""Installs the pytest plugin outside the checkout, as its users do, and runs the manual's example. pip downloads the dependencies."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest
import venv

ROOT = pathlib.Path(__file__).resolve().parents[3]
VIV = pathlib.Path(os.environ.get("VIV", ROOT / "build/release/bin/viv")).resolve()


class Installation(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        venv.create(self.home / "venv", with_pip=True)
        blocks = re.findall(r"```python\n(.*?)```", (ROOT / "resources/help/testing.md").read_text(), re.S)
        [example] = [block for block in blocks if "zookeeper.connect_string" in block]
        (self.home / "test_faults.py").write_text(example)

    def run_command(self, *words, **options):
        done = subprocess.run(words, cwd=self.home, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=600, **options)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def check_example(self, package, path):
        self.run_command("venv/bin/pip", "install", package, "kazoo==2.10.0", "pytest-xdist==3.6.1")
        environment = {"HOME": str(self.home), "TMPDIR": str(self.home), "PATH": path}
        self.assertIn("3 passed", self.run_command("venv/bin/pytest", "-n", "2", "test_faults.py", env=environment))

    def test_the_platform_wheel_needs_only_glibc(self):
        self.run_command(ROOT / "installers/release/wheel", VIV.parents[1], "dist")
        [wheel] = self.home.glob("dist/*-manylinux_*.whl")
        self.check_example(wheel, path=str(self.home / "venv/bin"))

        [viv] = self.home.glob("venv/**/pytest_vivarium/bin/viv")
        libraries = re.findall(r"(\S+) => (\S+)", self.run_command("ldd", viv))
        self.assertEqual({name for name, file in libraries if not file.startswith(str(self.home))}, {"libc.so.6", "libm.so.6"})

    def test_a_git_url_uses_the_viv_on_the_path(self):
        shutil.copytree(ROOT / "app/pytest", self.home / "repository/app/pytest")
        git = "git", "-C", "repository", "-c", "user.name=Test", "-c", "user.email=test@example.invalid"
        for words in ("init",), ("add", "."), ("commit", "-m", "Add the plugin"):
            self.run_command(*git, *words)
        self.check_example(f"git+file://{self.home}/repository#subdirectory=app/pytest", path=str(VIV.parent))


if __name__ == "__main__":
    unittest.main()
