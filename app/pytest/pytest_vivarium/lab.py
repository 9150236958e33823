"""Starts and controls a lab by running `viv ensemble`."""
import collections.abc
import contextlib
import json
import os
import subprocess
import sys
import tempfile
import time
import typing

from pytest_vivarium.program import TIMEOUT_SECONDS, VivariumError, find_viv

Server = int | typing.Literal["leader", "follower", "observer"]
Session = int | str  # A session ID, the path of one of the session's ephemeral znodes, or "all".

# The command of `viv ensemble run`. Its input ends when the test's process does, even after kill -9, and the lab ends with it.
_KEEPER = "import os, sys; sys.stdout.buffer.write(os.fsencode(os.environ['VIV_LAB']) + b'\\n'); sys.stdout.flush(); sys.stdin.read()"


class Lab:
    """A running ensemble. Most methods run the subcommand of `viv ensemble` with the same name.

    They block, may be called on any thread, and raise VivariumError if the command fails.
    """

    def __init__(self, directory: str) -> None:
        """Attaches to the running lab in this directory."""
        self.directory = directory
        self.connect_string: str = self.status()["connectString"]

    def command(self, *words: object) -> str:
        """Runs any subcommand of `viv ensemble` on this lab, and returns its output."""
        __tracebackhide__ = True
        arguments = [str(word) for word in words]
        done = subprocess.run([find_viv(), "ensemble", *arguments, "--lab", self.directory], stdin=subprocess.DEVNULL,
                              capture_output=True, encoding="utf-8", errors="replace", timeout=TIMEOUT_SECONDS)
        if done.returncode != 0:
            raise VivariumError(f"viv ensemble {' '.join(arguments)} failed: {done.stderr.strip()}")
        return done.stdout

    def status(self) -> dict[str, typing.Any]:
        """Returns the servers in "servers", and a secured lab's credentials in "client"."""
        status: dict[str, typing.Any] = json.loads(self.command("status", "--json"))
        return status

    def last_requests(self, count: int = 50) -> str:
        """Returns the latest requests and events of all clients, one on each line."""
        return self.command("trace", "--last", count)

    def leader(self, timeout_seconds: float = 60) -> int:
        """Waits until a leader or a standalone server serves clients, and returns its ID."""
        deadline = time.monotonic() + timeout_seconds
        while True:
            leaders = [each for each in self.status()["servers"] if each["serving"] and each["state"] in ("LEADING", "STANDALONE")]
            if leaders:
                return int(max(leaders, key=lambda each: each["epoch"])["sid"])
            if time.monotonic() > deadline:
                raise VivariumError(f"The lab has no leader after {timeout_seconds} seconds.\n{self.command('status')}")
            time.sleep(0.01)

    def kill_leader(self) -> int:
        """Crashes the leader, and returns its ID."""
        leader = self.leader()
        self.kill(leader)
        return leader

    def kill(self, server: Server) -> None:
        """Crashes a server, which loses the data that it has not synced."""
        self.command("kill", server)

    def stop(self, server: Server | typing.Literal["all"]) -> None:
        """Shuts down a server cleanly."""
        self.command("stop", server)

    def start(self, server: int | typing.Literal["all"] = "all", *, wait: bool = True) -> None:
        """Starts a server, and by default waits until it serves clients, which needs a quorum."""
        self.command("start", server, *(["--wait"] if wait else []))

    def restart(self, server: Server | typing.Literal["all"]) -> None:
        """Restarts a server, and waits until it serves clients."""
        self.command("restart", server, "--wait")

    def pause(self, server: Server) -> None:
        """Freezes a server. Its connections stay open."""
        self.command("pause", server)

    def resume(self, server: int | typing.Literal["all"] = "all") -> None:
        """Lets a paused server continue."""
        self.command("resume", server)

    def slow_disk(self, server: Server, delay_ms: int) -> None:
        """Delays each sync of a server's transaction log."""
        self.command("slow-disk", server, delay_ms)

    def split(self, *servers: Server) -> None:
        """Cuts all links between these servers and the others."""
        self.command("split", *servers)

    def cut(self, sender: Server, receiver: Server) -> None:
        """Blocks messages in one direction."""
        self.command("cut", sender, receiver)

    def heal(self, sender: Server, receiver: Server) -> None:
        """Reverses cut()."""
        self.command("heal", sender, receiver)

    def delay_link(self, sender: Server, receiver: Server, delay_ms: int) -> None:
        """Delays messages in one direction."""
        self.command("delay-link", sender, receiver, delay_ms)

    def expire(self, session: Session) -> None:
        """Expires a session, which deletes its ephemeral znodes."""
        self.command("expire", _session_word(session))

    def disconnect(self, session: Session) -> None:
        """Closes a session's connection. The client can reconnect."""
        self.command("disconnect", _session_word(session))

    def stall(self, session: Session) -> None:
        """Holds back a session's traffic."""
        self.command("stall", _session_word(session))

    def delay(self, session: Session, delay_ms: int) -> None:
        """Delays a session's responses and watch events."""
        self.command("delay", _session_word(session), delay_ms)

    def lose_reply(self, session: Session) -> None:
        """Commits the session's next successful write, and then closes its connection without a response."""
        self.command("lose-reply", _session_word(session))

    def clear_faults(self) -> None:
        """Ends the faults of all sessions, disks and links. It does not start or resume servers."""
        self.command("clear-faults")


def _session_word(session: Session) -> str:
    return hex(session % 2**64) if isinstance(session, int) else session  # Clients report the ID as a signed number.


@contextlib.contextmanager
def temporary_lab(directory: os.PathLike[str], servers: int | None = None) -> collections.abc.Iterator[Lab]:
    """Runs a lab in memory, as the vivarium.yaml in or above the directory defines it, if there is one."""
    options = [] if servers is None else ["--servers", str(servers)]
    command = [find_viv(), "ensemble", "run", "--memory", *options, "--", sys.executable, "-IS", "-c", _KEEPER]

    # In a session of its own, the lab outlives Ctrl+C, so that other fixtures can still use it to clean up.
    with tempfile.TemporaryFile() as errors, subprocess.Popen(command, cwd=directory, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                                              stderr=errors, start_new_session=True) as process:
        assert process.stdout is not None
        try:
            lab_directory = os.fsdecode(process.stdout.readline().rstrip(b"\n"))
            if not lab_directory:
                errors.seek(0)
                raise VivariumError(f"The lab did not start: {errors.read().decode(errors='replace').strip()}")
            yield Lab(lab_directory)
        finally:
            if os.name == "posix":  # A child that the test has forked may keep the input open.
                process.terminate()
