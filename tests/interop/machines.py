"""The files of one real server, and the things that an operator does to them with ordinary tools. See operators_test.py."""
import contextlib
import itertools
import json
import os
import re
import shutil
import subprocess
import time

import peers

DAY_SECONDS = 24 * 60 * 60
KINDS = ("log", "snapshot")
POLL_SECONDS = 0.3  # Apache ZooKeeper never responds to some of the words that it receives while it starts.
NUMBERS = itertools.count(1)


def zxid_of(path):
    return int(path.name.split(".")[1], 16)


class Machine:
    """A server of either kind with its directories. undo() reverses the calls of move() and set_directories() since the last start."""

    def __init__(self, server, separate_logs):
        self.server, self.settings = server, re.sub("(?m)^dataDir=.*\n", "", server.config.read_text())
        self.data = server.data
        self.logs = self.new_directory("logs") if separate_logs else self.data
        self.undo_steps, self.log_offset = [], 0

    def __repr__(self):
        return f"{self.server} with {[str(file.relative_to(self.server.folder)) for file in self.files()]}"

    def new_directory(self, purpose):
        path = self.server.folder / f"{purpose}{next(NUMBERS)}"
        path.mkdir()
        return path

    def directories(self):
        """Returns dataDir, and dataLogDir if it is separate, by their names in a backup."""
        return {"data": self.data} if self.logs == self.data else {"data": self.data, "logs": self.logs}

    def files(self, pattern="*"):
        return sorted(file for directory in self.directories().values() for file in directory.glob(f"version-2/{pattern}"))

    def history(self, kind):
        """Returns the logs or the snapshots, oldest first."""
        return sorted((file for file in self.files(f"{kind}.*") if re.fullmatch(f"{kind}\\.[0-9a-f]+", file.name)), key=zxid_of)

    def configure(self, extra=""):
        separate = "" if self.logs == self.data else f"dataLogDir={self.logs}\n"
        self.server.config.write_text(f"{self.settings}dataDir={self.data}\n{separate}{extra}")

    def check(self):
        """Returns the outcome that viv inspect check predicts for a Vivarium server, and its whole report."""
        done = subprocess.run([peers.VIV, "inspect", "check", self.server.config, "--json"], capture_output=True, text=True, timeout=120)
        if not done.stdout:
            return None, done.stderr
        report = json.loads(done.stdout)
        mode = "standalone" if self.server.sid is None else "member"
        outcomes = [each["outcome"] for each in report.get("verdicts", []) if (each["server"], each["mode"]) == ("vivarium", mode)]
        return (outcomes[0] if outcomes else None), done.stdout

    def launch(self):
        self.log_offset = self.server.log_size()
        self.server.start()

    def has_exited(self):
        return self.server.process.poll() is not None

    def responds(self):
        return peers.word(self.server.client_port, "ruok", POLL_SECONDS) == "imok"

    def serves(self):
        return "Mode: " in peers.word(self.server.client_port, "srvr", POLL_SECONDS)

    def zxid(self):
        """Returns the last zxid that the running server has applied."""
        return int(re.search("Zxid: 0x([0-9a-f]+)", peers.word(self.server.client_port, "srvr", 60))[1], 16)

    def output(self):
        """Returns what the server has printed since its last start."""
        return self.server.log_since(self.log_offset)

    def move(self, source, target):
        target.parent.mkdir(exist_ok=True)
        source.rename(target)

        def move_back():
            if source.is_dir():
                shutil.rmtree(source)  # A server has created it again.
            target.rename(source)
        self.undo_steps.append(move_back)

    def put_aside(self, paths):
        """Removes files or directories, and keeps them for undo()."""
        aside = self.new_directory("aside")
        for number, path in enumerate(paths):
            self.move(path, aside / str(number))

    def set_directories(self, data, logs):
        before = self.data, self.logs
        self.data, self.logs = data, logs
        self.undo_steps.append(lambda: self.set_directories(*before))

    def undo(self):
        for step in reversed(list(self.undo_steps)):
            step()

    def back_up(self, random, between=lambda: None, copy=shutil.copy2):
        """Lists the files, and then copies them in a random order, like tar. Calls `between` after each one."""
        backup = self.new_directory("backup")
        pairs = [(file, backup / name / file.relative_to(directory)) for name, directory in self.directories().items()
                 for file in sorted(directory.rglob("*")) if file.is_file() and file.suffix != ".pid"]
        random.shuffle(pairs)
        if random.random() < 0.5:
            pairs.sort(key=lambda pair: not pair[0].name.startswith("log."))  # In this order, all other files are ahead of the logs.

        for source, target in pairs:
            target.parent.mkdir(parents=True, exist_ok=True)
            try:
                copy(source, target)
            except FileNotFoundError:
                pass  # It was a temporary file.
            between()
        return backup

    def restore(self, backup, random):
        """Replaces the directories with those of a backup, which may be another member's."""
        way = random.choice(("delete the directories", "delete their files", "rename the directories", "use other directories"))
        has_separate_logs = (backup / "logs").exists()
        if way == "use other directories" or has_separate_logs != (self.logs != self.data):
            data = self.new_directory("data")
            self.set_directories(data, self.new_directory("logs") if has_separate_logs else data)
        elif way == "rename the directories":
            self.put_aside(self.directories().values())
        elif way == "delete the directories":
            for directory in self.directories().values():
                shutil.rmtree(directory)  # The file system may give the same inode numbers to the restored files.
        else:
            for directory in self.directories().values():
                for file in [path for path in directory.rglob("*") if path.is_file()]:
                    file.unlink()

        copy = random.choice((shutil.copy, shutil.copy2))  # Only the second one keeps the modification time.
        for name, directory in self.directories().items():
            shutil.copytree(backup / name, directory, copy_function=copy, dirs_exist_ok=True)
        if self.server.sid is not None:
            (self.data / "myid").write_text(f"{self.server.sid}\n")

    def restore_files(self, backup, kinds):
        """Replaces only the logs or the snapshots, or both."""
        for kind in kinds:
            self.put_aside(self.history(kind))
            for file in backup.glob(f"*/version-2/{kind}.*"):
                copied = self.new_directory("copy") / file.name
                shutil.copy2(file, copied)
                self.move(copied, (self.logs if kind == "log" else self.data) / "version-2" / file.name)

    def move_logs(self, subdirectory="version-2"):
        """Sets a new dataLogDir, and moves the logs into its `subdirectory`. With None, they stay where they are."""
        logs = self.new_directory("logs")
        for log in self.history("log") if subdirectory is not None else []:
            self.move(log, logs / subdirectory / log.name)
        self.set_directories(self.data, logs)

    def purge_by_count(self):
        """Does the same as ls -t log.* | tail -n +4 | xargs rm, and likewise for the snapshots."""
        for kind in KINDS:
            for file in sorted(self.history(kind), key=lambda file: file.stat().st_mtime_ns)[:-3]:
                file.unlink()

    def let_ten_days_pass(self):
        for file in self.files():
            with contextlib.suppress(FileNotFoundError):  # A running server renames its temporary files.
                modified = file.stat().st_mtime - 10 * DAY_SECONDS
                os.utime(file, (modified, modified))

    def recent(self, kind):
        return [file for file in self.history(kind) if file.stat().st_mtime > time.time() - 7 * DAY_SECONDS]

    def purge_by_age(self):
        """Does the same as find -name 'log.*' -mtime +7 -delete, and likewise for the snapshots."""
        for kind in KINDS:
            for file in set(self.history(kind)) - set(self.recent(kind)):
                file.unlink(missing_ok=True)
