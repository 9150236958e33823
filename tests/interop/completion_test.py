"""Presses Tab in real shells, and checks the arguments that the completed command receives."""
import os
import pathlib
import pty
import random
import select
import shlex
import subprocess
import tempfile
import unittest

from seeds import seed_range

VIV = os.environ["VIV"]
SHELLS = {
    "bash": (["bash", "--norc", "-i"], 'eval "$(viv completion bash)"'),
    "zsh": (["zsh", "-f", "-i"], 'bindkey -e; autoload compinit; compinit -u -D; eval "$(viv completion zsh)"'),
    "fish": (["fish", "-i"], "viv completion fish | source"),
}
# Passes completion on to viv, and prints the arguments of any other command.
WRAPPER = f"""#!/bin/sh
case $1 in complet*) exec {shlex.quote(VIV)} "$@" ;; esac
printf '%s\\n' "$@" > "$HOME/arguments"
echo 'command' 'finished'
"""


class Completion(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.home / "bin").mkdir()
        (self.home / "bin/viv").write_text(WRAPPER)
        (self.home / "bin/viv").chmod(0o755)
        (self.home / "my login").touch()
        (self.home / ".local/share/fish/generated_completions").mkdir(parents=True)  # Otherwise Fish reads all manual pages.
        self.environment = {"HOME": str(self.home), "PATH": f"{self.home}/bin:{os.environ['PATH']}", "TERM": "dumb", "LANG": "C.UTF-8"}

    def start(self, shell):
        command, setup = SHELLS[shell]
        process, self.terminal = pty.fork()
        if process == 0:
            os.chdir(self.home)
            os.execvpe(command[0], command, self.environment)
        self.addCleanup(os.waitpid, process, 0)
        self.addCleanup(os.close, self.terminal)
        self.arguments_of(setup + "; viv")

    def arguments_of(self, keys):
        os.write(self.terminal, keys.encode() + b"\n")
        printed = b""
        while b"command finished" not in printed:
            self.assertTrue(select.select([self.terminal], [], [], 30)[0], printed)
            printed += os.read(self.terminal, 65536)
        return (self.home / "arguments").read_text().splitlines()

    def check(self, shell):
        for action in (["up", "--detach", "--servers", "1", "--client-port", "0"], ["down"]):
            subprocess.run([VIV, "lab", *action, "--lab", "my lab"], env=self.environment, check=True, capture_output=True, timeout=120)
        self.start(shell)

        for seed in seed_range(20):
            choose = random.Random(seed).choice
            server = choose(["zk1:2181", "a:1,b:2/app", "[::1]:2181", "kubernetes:zk.kafka@prod", "zk1"])
            option = "--server" + choose(" =") + (shlex.quote(server) if "[" in server else choose([server, f'"{server}"']))
            quoted = choose(["'my l", '"my l', "my\\ l", "'my", "my"])
            typed, completed = choose([("deletea", ["deleteall"]), ("--auth-f", ["--auth-file"]),
                                       (f"--lab {quoted}", ["--lab", "my lab"]), (f"--lab={quoted}", ["--lab=my lab"]),
                                       (f"--auth-file {quoted}", ["--auth-file", "my login"]),
                                       (f"--auth-file={quoted}", ["--auth-file=my login"])])
            line = f"{choose(['viv', '~/bin/viv'])} shell {option} {typed}"
            with self.subTest(seed=seed, line=line):
                self.assertEqual(self.arguments_of(line + "\t"), ["shell", *shlex.split(option), *completed])

    def test_bash(self):
        self.check("bash")

    def test_zsh(self):
        self.check("zsh")

    def test_fish(self):
        self.check("fish")


if __name__ == "__main__":
    unittest.main()
