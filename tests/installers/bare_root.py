"""Creates a minimal Debian or Ubuntu root file system in which to test a package as a new user would.

mmdebstrap builds the root in a temporary directory from this system's package sources. The root has a private network with only
loopback, so the default ports are free. If the root cannot be created, the test exits with 77 (skipped).
"""
import contextlib
import ctypes
import fcntl
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile

NEW_MOUNTS, NEW_NETWORK = 0x00020000, 0x40000000  # of unshare(2)
SET_FLAGS, UP = 0x8914, 0x1  # SIOCSIFFLAGS and IFF_UP of netdevice(7)
USER = 1000  # This user ID is unused in a minimal root.


def skip(reason):
    print("Skipped:", reason)
    sys.exit(77)


def run(*command, **more):
    """Runs a command and returns its output. Fails the test if the command fails."""
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **more)
    assert done.returncode == 0, f"{command} ended with {done.returncode}:\n{done.stdout}"
    return done.stdout


def dependencies(package):
    """Returns the names of the packages on which a .deb file depends."""
    return [re.match(r"\s*([\w.+-]+)", each)[1] for each in run("dpkg-deb", "-f", package, "Depends").split(",")]


def make_root(root, packages):
    release = dict(re.findall(r'^(\w+)="?([^"\n]*)', pathlib.Path("/etc/os-release").read_text(), re.M))
    sources = [*pathlib.Path("/etc/apt").glob("sources.list"), *pathlib.Path("/etc/apt/sources.list.d").glob("*.list"),
               *pathlib.Path("/etc/apt/sources.list.d").glob("*.sources")]
    try:
        run("mmdebstrap", "--mode=root", "--variant=apt", "--dpkgopt=force-unsafe-io",
            *(f"--include={package}" for package in packages), release["VERSION_CODENAME"], root, *sources)
    except AssertionError as problem:
        if re.search("^E: apt-get update .*failed", str(problem), re.M):
            skip(f"this system's package sources are unreachable:\n{problem}")
        raise


def keep_apart():
    """Moves this process and its future children into private mount and network namespaces."""
    if ctypes.CDLL(None, use_errno=True).unshare(NEW_MOUNTS | NEW_NETWORK) != 0:
        skip(f"cannot create a network namespace: {os.strerror(ctypes.get_errno())}")
    # This fails if / is not a mount point, as in a chroot. The mounts then stay visible until the test removes them.
    subprocess.run(["mount", "--make-rprivate", "/"], stderr=subprocess.DEVNULL)
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as any_socket:
        fcntl.ioctl(any_socket, SET_FLAGS, struct.pack("16sH14x", b"lo", UP))


def use(root, prefix):
    """Runs a server, an ensemble and the console from `prefix` as an unprivileged user."""
    home = root / "tmp/home"
    home.mkdir()
    os.chown(home, USER, USER)

    def user(command, **environment):
        environment = {"HOME": "/tmp/home", "PATH": f"{prefix}/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LANG": "C.UTF-8", **environment}
        return run("chroot", f"--userspec={USER}:{USER}", root, "sh", "-c", f"cd; {command}", env=environment)

    user(f"cp '{prefix}/share/doc/vivarium/zoo_sample.cfg' zoo.cfg; viv server start zoo.cfg")
    user("viv shell create /greeting hello")
    assert "hello" in user("viv shell get /greeting")
    user("viv server stop zoo.cfg")

    scripts = f"'{prefix}/share/vivarium/zookeeper/bin'"
    user(f"{scripts}/zkServer.sh --config . start")
    assert "hello" in user(f"{scripts}/zkCli.sh get /greeting")
    assert "STOPPED" in user(f"{scripts}/zkServer.sh --config . stop")

    user("viv ensemble up --detach")
    user("viv shell create /member one")  # Succeeds once the ensemble has a leader.
    states = json.loads(user("viv ensemble status --json"))["servers"]
    assert sorted(each["state"] for each in states) == ["FOLLOWING", "FOLLOWING", "LEADING"], states
    user("viv ensemble down")

    assert "--screenshot" in user("vivarium --help"), "the help needs no display"
    user("vivarium --ensemble 3 --screenshot first.png", QT_QPA_PLATFORM="offscreen")
    # The screenshot is 60 KB with fonts, 23 KB with placeholder boxes instead of characters, and smaller still if empty.
    size = (home / "first.png").stat().st_size
    assert size > 40000, f"the screenshot has only {size} bytes, so the fonts are probably missing"


def end_what_runs_in(root):
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        try:
            if os.readlink(process / "root") == str(root):
                os.kill(int(process.name), signal.SIGKILL)
        except OSError:  # The process has already exited.
            pass


@contextlib.contextmanager
def bare_root(packages=()):
    """Yields a root with only these packages and their dependencies. This process stays in private namespaces afterwards."""
    if os.geteuid() != 0:
        skip("creating a root file system requires root privileges")
    if not shutil.which("mmdebstrap"):
        skip("creating a root file system requires the Debian package mmdebstrap")
    # Avoid /tmp, which does not allow device files on newer systems.
    with tempfile.TemporaryDirectory(dir=os.environ.get("TMPDIR", "/var/tmp")) as folder:
        root = pathlib.Path(folder) / "root"
        make_root(root, packages)
        keep_apart()
        run("mount", "-t", "proc", "proc", root / "proc")
        try:
            yield root
        finally:
            end_what_runs_in(root)
            run("umount", "--lazy", root / "proc")
