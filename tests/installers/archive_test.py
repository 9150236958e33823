"""Checks the contents of the portable Linux archive: archive_test.py FOLDER, where FOLDER contains CPack's .tar.gz."""
import os
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile
import unittest

FOLDER = pathlib.Path(sys.argv.pop())
# The libraries of glibc, which the archive takes from the system.
GIVEN = re.compile(r"(ld-linux[\w-]*|lib(c|m|dl|rt|pthread|resolv))\.so\.\d")


def unpack(folder):
    """Unpacks the archive into a directory whose name has a space and a non-ASCII character, and returns that directory."""
    archive = max(FOLDER.glob("*.tar.gz"), key=os.path.getmtime)  # Archives of older versions may be there too.
    with tarfile.open(archive) as packed:
        packed.extractall(folder)
    return next(pathlib.Path(folder).iterdir()).rename(pathlib.Path(folder, "any pläce"))


def from_elsewhere(folder):
    """Returns the libraries that the programs, libraries and plugins in `folder` would load from outside it."""
    found = set()
    libraries = folder / "lib/vivarium"
    # The programs have an RPATH. The libraries inherit it at run time, which LD_LIBRARY_PATH imitates here.
    for files, place in (((folder / "bin").glob("viv*"), {}),
                         (libraries.rglob("*.so*"), {"LD_LIBRARY_PATH": str(libraries)})):
        listed = subprocess.run(["ldd", *files], env={**os.environ, **place}, stdout=subprocess.PIPE, text=True, check=True)
        for name, where in re.findall(r"^\s(\S+) => (.*?)(?: \(0x\w+\))?$", listed.stdout, re.M):
            if not GIVEN.fullmatch(name) and not where.startswith(str(folder)):
                found.add(name)
    return found


class Archive(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.unpacked = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.unpacked.cleanup)
        cls.folder = unpack(cls.unpacked.name)

    def test_no_library_is_the_systems_but_glibc(self):
        self.assertEqual(from_elsewhere(self.folder), set())

    def test_viv_loads_the_bundled_libraries_at_run_time(self):
        ran = subprocess.run([self.folder / "bin/viv", "--version"], env={**os.environ, "LD_DEBUG": "libs"},
                             capture_output=True, text=True, check=True)
        loaded = [pathlib.Path(path) for path in re.findall(r"calling init: (.+)", ran.stderr)]
        self.assertIn("libedit.so.2", [path.name for path in loaded])
        self.assertEqual([path for path in loaded if self.folder not in path.parents and not GIVEN.fullmatch(path.name)], [])

    def test_a_library_that_is_missing_is_found(self):
        library = self.folder / "lib/vivarium/libz.so.1"
        away = library.rename(self.folder / "libz")
        try:
            self.assertEqual(from_elsewhere(self.folder), {"libz.so.1"})
        finally:
            away.rename(library)

    def test_the_licences_of_what_it_carries_are_in_it(self):
        notices = self.folder / "share/doc/vivarium/libraries"
        packages = re.findall(r"^(\S+) \S+: source ", (notices / "README").read_text(), re.M)
        self.assertIn("libqt6core6", " ".join(packages))
        for package in packages:
            notice = (notices / f"{package}.txt").read_text(errors="replace")
            for licence in re.findall(r"/usr/share/(common-licenses/[\w.+-]*\w)", notice):
                self.assertTrue((notices / licence).is_file(), f"{package}.txt names {licence}")


if __name__ == "__main__":
    unittest.main()
