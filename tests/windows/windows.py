"""Shared helpers for the tests under Wine: running programs, converting paths and editing the registry."""
import os
import pathlib
import subprocess
import tempfile
import unittest

from kazoo.client import KazooClient

BUILD = pathlib.Path(os.environ["PACKAGES"])
WINE = pathlib.Path(__file__).with_name("wine")
VIV, VIVARIUM = BUILD / "bin/viv.exe", BUILD / "bin/vivarium.exe"
OF_USER = r"HKCU\Software\Microsoft\Windows\CurrentVersion"


def name_of(path):
    """Returns the Windows path of a Linux path. Wine maps the Linux root to drive Z."""
    return "Z:" + str(path).replace("/", "\\")


def run(*command, **options):
    """Returns the exit status and the output. The output goes to a file, because Wine's own processes would keep a pipe open."""
    with tempfile.TemporaryFile() as printed:
        status = subprocess.run([WINE, *command], stdin=subprocess.DEVNULL, stdout=printed, stderr=printed, timeout=300,
                                **options).returncode
        printed.seek(0)
        return status, printed.read().decode(errors="replace")


def wineserver(*options):
    for option in options:
        subprocess.run(["wineserver", option], env={"WINEPREFIX": str(BUILD / "wine"), **os.environ}, timeout=300)


def xdotool(*words):
    return subprocess.run(["xdotool", *words], capture_output=True, text=True, check=True, timeout=120).stdout


def headers_of(program):
    return subprocess.run(["x86_64-w64-mingw32-objdump", "-p", program], capture_output=True, text=True, check=True).stdout


class Test(unittest.TestCase):
    """Each test gets a directory with spaces and Chinese characters in its name."""

    @classmethod
    def setUpClass(cls):
        """Restarts Wine on a virtual display, in persistent mode so that it does not shut down after each program."""
        display = subprocess.Popen(["Xvfb", "-displayfd", "1", "-noreset", "-screen", "0", "2600x1800x24"],
                                   stdout=subprocess.PIPE)
        cls.addClassCleanup(display.terminate)
        os.environ["DISPLAY"] = f":{int(display.stdout.readline())}"
        (BUILD / "wine").mkdir(exist_ok=True)
        wineserver("--kill", "--wait", "--persistent")
        cls.addClassCleanup(wineserver, "--kill", "--wait")
        run("wineboot")

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="vivarium windows 数据 ")
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def says(self, *command, status=0, **options):
        ended, printed = run(*command, **options)
        self.assertEqual(status, ended, printed)
        return printed

    def register(self, key, name, value):
        """Sets a registry value until the test ends."""
        kind = {int: "REG_DWORD", str: "REG_SZ", bytes: "REG_BINARY"}[type(value)]
        self.says("reg", "add", key, "/f", "/v", name, "/t", kind, "/d", value.hex() if kind == "REG_BINARY" else str(value))
        self.addCleanup(run, "reg", "delete", key, "/f", "/v", name)

    def client(self, port):
        zk = KazooClient(hosts=f"127.0.0.1:{port}")
        zk.start(timeout=60)
        self.addCleanup(zk.close)
        self.addCleanup(zk.stop)
        return zk
