"""Runs the console of the Debian package and of the portable archive under Weston, without XWayland: wayland_test.py FOLDER.
FOLDER is from installers/release/debian and archive. The root contains only Weston and the package's dependencies.
"""
import pathlib
import shutil
import socket
import subprocess
import sys

from archive_test import newest, unpack
from bare_root import bare_root, dependencies, run

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "interop"))
from peers import wait_for  # noqa: E402

ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/root", "LANG": "C.UTF-8", "XDG_RUNTIME_DIR": "/root"}


def is_listening(path):
    with socket.socket(socket.AF_UNIX) as client:
        return client.connect_ex(str(path)) == 0


def check(root, console):
    """The console must show a window and draw its title bar, because Weston, like GNOME, draws none."""
    log = run("chroot", root, "env", "WAYLAND_DISPLAY=wayland", "WAYLAND_DEBUG=client", "LD_DEBUG=libs",
              console, "--ensemble", "1", "--screenshot", "/root/console.png", env=ENVIRONMENT)
    assert '.set_app_id("io.vivarium.Vivarium")' in log, f"{console} did not open a Wayland window"
    assert "/wayland-decoration-client/" in log, f"{console} did not load a plugin for its title bar"


def main():
    package = newest("*.deb")
    with bare_root([*dependencies(package), "weston"]) as root:
        shutil.copy(package, root / "tmp/vivarium.deb")
        run("chroot", root, "dpkg", "--install", "/tmp/vivarium.deb")
        archive = unpack(root / "opt").relative_to(root)
        weston = subprocess.Popen(["chroot", root, "weston", "--backend=headless-backend.so", "--socket=wayland"], env=ENVIRONMENT)
        try:
            wait_for("Weston to listen", lambda: is_listening(root / "root/wayland"))
            check(root, "/usr/bin/vivarium")
            check(root, f"/{archive}/bin/vivarium")
        finally:
            weston.terminate()
            weston.wait()


if __name__ == "__main__":
    main()
