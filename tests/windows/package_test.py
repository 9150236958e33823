"""Checks the size and licences of the Windows installer and zip, and that the programs install, start and uninstall cleanly."""
import pathlib
import subprocess
import unittest
import zipfile

import peers
import windows
from windows import BUILD, xdotool

DRIVE = BUILD / "wine/drive_c"
PROGRAMS = [program for program in (windows.VIV, windows.VIVARIUM) if program.exists()]
MEGABYTE = 1 << 20
SYSTEM = pathlib.Path("/usr/lib/x86_64-linux-gnu/wine/x86_64-windows")
CONSOLE_LIBRARIES = ("qt6-base", "qt6-svg", "qt6-charts", "qtkeychain", "qscintilla2", "libzstd", "lz4", "protobuf")


def package(ending):
    found, = BUILD.glob(f"vivarium-*-win64.{ending}")
    return found


class Package(windows.Test):
    def test_both_are_small(self):
        for ending in ("exe", "zip"):
            self.assertLess(package(ending).stat().st_size, 60 * MEGABYTE)

    def test_the_zip_has_all_licences(self):
        names = zipfile.ZipFile(package("zip")).namelist()
        made = {path.name for path in PROGRAMS}
        self.assertEqual(made, {pathlib.Path(name).name for name in names if name.endswith(".exe")})
        of_window = CONSOLE_LIBRARIES if windows.VIVARIUM in PROGRAMS else ()
        for part in (*of_window, "licences/openssl", "licences/boost", "licences/gcc", "licences/common-licenses/LGPL-3",
                     "documents/LICENSES/Apache-2.0.txt", "documents/LICENSES/GPL-3.0-or-later.txt"):
            self.assertTrue(any(name.endswith(part) for name in names), part)

    def test_programs_need_no_library_but_those_of_windows(self):
        for program in PROGRAMS:
            head = windows.headers_of(program)
            needed = {line.split()[-1].lower() for line in head.splitlines() if "DLL Name:" in line}
            needed = {name for name in needed if not name.startswith("api-ms-win-core-")}  # API sets are not files.
            self.assertTrue(needed)
            self.assertEqual(set(), {name for name in needed if not (SYSTEM / name).exists()}, program.name)

    def start_from(self, folder):
        self.assertRegex(self.says(folder / "viv.exe", "--version"), r"^viv \d")
        if windows.VIVARIUM in PROGRAMS:
            self.says(folder / "vivarium.exe", "--settings", ".", "--ensemble", "3", "--screenshot", "it.png", cwd=self.folder)
            self.assertTrue((self.folder / "it.png").exists())

    def test_the_zip_starts_from_any_folder(self):
        zipfile.ZipFile(package("zip")).extractall(self.folder)
        self.start_from(self.folder / package("zip").stem)

    def test_installed_started_and_removed(self):
        folder = DRIVE / "Program Files/Vivarium"
        self.says(package("exe"), "/S")
        self.start_from(folder)
        self.assertEqual([], list(folder.rglob("*.a")), "the library for C++ is no part of it")
        menu = DRIVE / "ProgramData/Microsoft/Windows/Start Menu/Programs/Vivarium"
        self.assertTrue(menu.is_dir())
        self.assertEqual(windows.VIVARIUM in PROGRAMS, (menu / "Vivarium.lnk").exists())
        self.says(folder / "Uninstall.exe", "/S")  # Returns at once; a temporary copy of the uninstaller does the work.
        peers.wait_for("its folder and its menu to go", lambda: not folder.exists() and not menu.exists(), 60)

    def test_the_path_option_adds_the_folder_of_viv_until_it_is_uninstalled(self):
        folder = DRIVE / "Program Files/Vivarium"
        installer = subprocess.Popen([windows.WINE, package("exe")])
        self.addCleanup(installer.kill)
        window = xdotool("search", "--sync", "--onlyvisible", "--name", "Setup").split()[0]
        # Passes the welcome and licence pages, and selects the second option, which adds the folder for all users.
        xdotool("windowfocus", "--sync", window, "key", "Return", "Return", "Down")

        def finished():
            subprocess.run(["xdotool", "key", "Return"], check=True)
            return installer.poll() is not None
        peers.wait_for("the installer to finish", finished, 120)
        self.assertIn(r"C:\Program Files\Vivarium", self.system_path())
        self.assertTrue((folder / "viv.exe").exists())
        self.says(folder / "Uninstall.exe", "/S")
        peers.wait_for("the PATH to be restored", lambda: "Vivarium" not in ";".join(self.system_path()), 60)

    def system_path(self):
        key = r"HKLM\System\CurrentControlSet\Control\Session Manager\Environment"
        return self.says("reg", "query", key, "/v", "PATH").partition("REG_EXPAND_SZ")[2].strip().split(";")


if __name__ == "__main__":
    unittest.main(verbosity=2)
