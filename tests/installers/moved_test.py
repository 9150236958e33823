"""Unpacks and uses the portable Linux archive in a minimal root: moved_test.py FOLDER, where FOLDER contains CPack's .tar.gz.
It then starts the console on the host system, and checks that none of the host's libraries except glibc is loaded.
"""
import pathlib
import re
import tempfile

from archive_test import GIVEN, unpack
from bare_root import bare_root, run, use


def loaded(folder):
    """Returns the libraries that the console loads on an X display, including those loaded with dlopen."""
    with tempfile.TemporaryDirectory() as home:
        said = pathlib.Path(home, "loader")
        run("xvfb-run", "-a", "env", "LD_DEBUG=libs", f"LD_DEBUG_OUTPUT={said}", f"HOME={home}", "QT_QPA_PLATFORM=xcb",
            folder / "bin/vivarium", "--settings", home, "--ensemble", "1", "--screenshot", f"{home}/first.png")
        return {pathlib.Path(each) for file in pathlib.Path(home).glob("loader.*")
                for each in re.findall(r"calling init: (.*)", file.read_text())}


def main():
    with bare_root() as root:
        folder = unpack(root / "opt")
        use(root, f"/{folder.relative_to(root)}")
        files = loaded(folder)
        assert folder / "lib/vivarium/plugins/platforms/libqxcb.so" in files, sorted(files)
        foreign = [str(each) for each in files if folder not in each.parents and not GIVEN.fullmatch(each.name)]
        assert not foreign, f"the console loaded libraries of the host system: {foreign}"


if __name__ == "__main__":
    main()
