"""Runs the Java processes of an application."""
import pathlib
import queue
import subprocess
import threading

import peers

REPLY = "= "


class Java:
    """A JVM that starts at once, in the folder of its log file. The log receives both of its output streams.

    A driver reads one command per line from its standard input, and prints one line that starts with "= " for each."""

    def __init__(self, log, class_path, main, *arguments, options=(), heap="256m", java=peers.JAVA):
        self.log = pathlib.Path(log)
        self.replies = queue.Queue()
        output = open(self.log, "ab", buffering=0)
        self.process = subprocess.Popen([*java, f"-Xmx{heap}", *options, "-cp", class_path, main, *map(str, arguments)],
                                        cwd=self.log.parent, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=output, bufsize=0)
        threading.Thread(target=self.copy_output, args=(output,), daemon=True).start()

    def copy_output(self, output):
        with output, self.process.stdout, open(self.process.stdout.fileno(), "rb", closefd=False) as lines:
            for line in lines:
                output.write(line)
                if line.startswith(REPLY.encode()):
                    self.replies.put(line.decode().removeprefix(REPLY).rstrip("\n"))
        self.replies.put(None)

    def ask(self, command, seconds=300):
        """Sends a command to a driver, and returns the reply without its prefix. Fails if the driver exits or does not reply."""
        self.process.stdin.write(f"{command}\n".encode())
        try:
            reply = self.replies.get(timeout=seconds)
        except queue.Empty:
            raise AssertionError(f"{self.log.stem} did not reply to {command!r} within {seconds} s") from None
        assert reply is not None, f"{self.log.stem} exited instead of replying to {command!r}"
        return reply

    def stop(self, seconds=180):
        """Sends SIGTERM, and waits until the process has exited."""
        self.process.terminate()
        self.process.wait(seconds)

    def kill(self):
        self.process.kill()
        self.process.wait()
        self.process.stdin.close()

    def log_text(self):
        return self.log.read_text(errors="replace")
