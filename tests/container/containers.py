"""Builds the image with buildah, and runs containers from it without a container engine. Requires root privileges.

Each container is a chroot in a copy of the image, with its own process, mount, host name and network namespaces. A bridge in a
private network connects the containers. To skip the build, set IMAGE_ARCHIVE to a file from installers/release/image.
"""
import itertools
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests/installers"), str(ROOT / "tests/interop")]
from bare_root import keep_apart, run  # noqa: E402
from peers import wait_for  # noqa: E402

ADDRESSES = {number: f"192.0.2.{number}" for number in (1, 2, 3)}
HOSTS = "127.0.0.1 localhost\n" + "".join(
    f"{address} zoo{number} zookeeper-{number - 1} zookeeper-{number - 1}.zookeeper-headless\n" for number, address in ADDRESSES.items())
READY = "PrepRequestProcessor (sid:"
# Resolves the tools here, because a container's PATH does not apply outside it.
UNSHARE, NSENTER = shutil.which("unshare"), shutil.which("nsenter")
numbers = itertools.count()


def buildah(folder, *arguments):
    command = ["buildah", f"--root={folder}/storage", f"--runroot={folder}/run", "--storage-driver=vfs", *arguments]
    return subprocess.check_output(command, text=True).strip()


def build_base(folder):
    """Creates an equivalent of debian:12-slim from Debian's packages, so that no registry is needed. Returns its name."""
    slim = [f"--dpkgopt=path-exclude=/usr/share/{name}/*" for name in ("doc", "info", "locale", "man")]
    run("mmdebstrap", "--mode=root", "--variant=minbase", "--dpkgopt=force-unsafe-io", *slim,
        "--hook-dir=/usr/share/mmdebstrap/hooks/merged-usr",  # The package usrmerge would add Perl.
        "--dpkgopt=path-include=/usr/share/doc/*/copyright", "bookworm", folder / "base.tar", "http://deb.debian.org/debian")
    container, name = buildah(folder, "from", "scratch"), f"docker-archive:{folder}/base-image.tar"
    buildah(folder, "add", container, folder / "base.tar", "/")
    buildah(folder, "commit", "--quiet", "--rm", container, name)
    return name


class Image:
    """The unpacked image, which exists until the end of the test module. Creating it moves this process to the private network."""

    def __init__(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(dir=os.environ.get("TMPDIR", "/var/tmp")))
        unittest.addModuleCleanup(shutil.rmtree, self.folder)
        self.archive = os.environ.get("IMAGE_ARCHIVE")
        if not self.archive:
            run(ROOT / "installers/release/image", self.folder, "--build-arg", f"BASE={build_base(self.folder)}")
            (self.archive,) = self.folder.glob("vivarium-*.tar")
        self.name = buildah(self.folder, "from", "--quiet", f"docker-archive:{self.archive}")
        self.root = pathlib.Path(buildah(self.folder, "mount", self.name))
        self.config = json.loads(buildah(self.folder, "inspect", self.name))["Docker"]["config"]
        keep_apart()
        run("ip", "link", "add", "bridge0", "up", "type", "bridge")
        # The mounts of the containers must stay private, even if this test runs in a chroot, where / cannot be made private.
        run("mount", "--bind", "--make-private", self.folder, self.folder)
        unittest.addModuleCleanup(run, "umount", "--lazy", self.folder)

    def volume(self, owner=0, files=None):
        """Returns a new directory that contains these text files."""
        directory = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        for name, text in (files or {}).items():
            (directory / name).write_text(text)
        run("chmod", "-R", "a+rX", directory)
        os.chown(directory, owner, 0)
        return directory


class Container:
    """A container of `test.image` that exists until the end of the test. Member 1 has the names zoo1 and zookeeper-0."""

    def __init__(self, test, variables=None, member=1, user=(0, 0), volumes=None, read_only=False):
        number, self.image = next(numbers), test.image
        self.root, self.log, self.process = self.image.folder / f"root{number}", self.image.folder / f"log{number}", None
        self.environment = dict(entry.split("=", 1) for entry in self.image.config["Env"])
        self.environment |= {"HOSTNAME": f"zookeeper-{member - 1}", **(variables or {})}
        self.identity = [f"--setuid={user[0]}", f"--setgid={user[1]}"]
        run("cp", "--archive", "--link", self.image.root, self.root)
        run("mount", "--bind", self.root, self.root)
        test.addCleanup(run, "umount", "--lazy", self.root)
        mounts = {"dev/null": "/dev/null", "dev/urandom": "/dev/urandom", "etc/hosts": self.image.volume(0, {"hosts": HOSTS}) / "hosts"}
        (self.root / "etc/resolv.conf").unlink(missing_ok=True)
        for target, source in (mounts | (volumes or {})).items():
            # Symbolic links must be resolved inside the container, as an engine does.
            path = self.root / run("chroot", self.root, "realpath", "-m", target).strip("/\n")
            path.mkdir(parents=True, exist_ok=True) if os.path.isdir(source) else path.touch()
            run("mount", "--bind", source, path)
        if read_only:
            run("mount", "-o", "remount,bind,ro", self.root)
        self.connect(test, f"veth{number}", ADDRESSES[member])
        test.addCleanup(self.stop, signal.SIGKILL)

    def connect(self, test, link, address):
        """Creates the container's network and host name, which outlive its processes, and connects it to the bridge."""
        network, host = self.image.folder / link, self.image.folder / f"{link}-host"
        run("touch", network, host)
        namespaces = [f"--net={network}", f"--uts={host}"]
        run(UNSHARE, *namespaces, "ip", "link", "add", "eth0", "type", "veth", "peer", "name", link, "netns", str(os.getpid()))
        test.addCleanup(run, "umount", network, host)
        test.addCleanup(run, "ip", "link", "delete", link)
        run("ip", "link", "set", link, "master", "bridge0", "up")
        self.in_network = [NSENTER, *namespaces]
        run(*self.in_network, "hostname", self.environment["HOSTNAME"])
        run(*self.in_network, "ip", "-batch", "-", input=f"link set lo up\naddress add {address}/24 dev eth0\nlink set eth0 up\n")

    def start(self, *command):
        """Starts the container. A command replaces the entry point, as in Kubernetes."""
        config = self.image.config
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                [*self.in_network, UNSHARE, "--pid", "--fork", "--mount-proc", "--propagation=unchanged", f"--root={self.root}",
                 f"--wd={config['WorkingDir']}", *self.identity, *(command or config["Entrypoint"] + config["Cmd"])],
                env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        return self

    def await_line(self, text=READY):
        wait_for(f"the log line {text}", lambda: text in self.log.read_text() or self.process.poll() is not None)
        assert text in self.log.read_text(), self.log.read_text()
        return self

    def first_process(self):
        """Returns the ID, as seen from outside, of the container's process 1."""
        children = pathlib.Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children")
        return int(wait_for("the container's first process", children.read_text))

    def stop(self, how=signal.SIGTERM):
        """Signals process 1, and returns its exit status."""
        if self.process and self.process.poll() is None:
            os.kill(self.first_process(), how)
        return self.process and self.process.wait(120)

    def execute(self, command):
        """Runs a shell command as docker exec does."""
        return subprocess.run([NSENTER, f"--target={self.first_process()}", "--mount", "--net", "--uts", "--pid", "--root", "--wd",
                               *self.identity, "/bin/sh", "-c", command], env=self.environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120)

    def output(self, command):
        """Returns the output of a command. Retries it until it succeeds, because an election can interrupt it."""
        def attempt():
            self.last = self.execute(command)
            return self.last.returncode == 0
        try:
            wait_for(command, attempt, 60)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{self.last.stdout}\n{self.log.read_text()}") from None
        return self.last.stdout

    def user_id(self):
        return int(re.search(r"^Uid:\s+(\d+)", pathlib.Path(f"/proc/{self.first_process()}/status").read_text(), re.M)[1])
