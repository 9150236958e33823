"""Unpacks and uses the portable Linux archive in a minimal root: moved_test.py FOLDER, where FOLDER is from
installers/release/archive. It then starts the console on the host system with each input method, and checks that none of the
host's libraries except glibc is loaded.
"""
import pathlib
import re
import tempfile

from archive_test import GIVEN, unpack
from bare_root import bare_root, run, use


def loaded(folder, input_method):
    """Returns the libraries that the console loads on an X display in a Wayland session, including those loaded with dlopen."""
    with tempfile.TemporaryDirectory() as home:
        said = pathlib.Path(home, "loader")
        run("xvfb-run", "-a", "env", "--unset=QT_QPA_PLATFORM", "LD_DEBUG=libs", f"LD_DEBUG_OUTPUT={said}", f"HOME={home}",
            f"WAYLAND_DISPLAY={home}/wayland", f"QT_IM_MODULE={input_method}",
            folder / "bin/vivarium", "--settings", home, "--ensemble", "1", "--screenshot", f"{home}/first.png")
        return {pathlib.Path(each) for file in pathlib.Path(home).glob("loader.*")
                for each in re.findall(r"calling init: (.*)", file.read_text())}


def main():
    with bare_root() as root:
        folder = unpack(root / "opt")
        use(root, f"/{folder.relative_to(root)}")
        plugins = folder / "lib/vivarium/plugins"
        for input_method, plugin in (("fcitx", "libfcitx5"), ("ibus", "libibus")):
            files = loaded(folder, input_method)
            platforms = [each.name for each in files if each.parent == plugins / "platforms"]
            assert platforms == ["libqxcb.so"], f"the archive must prefer X11 on a Wayland desktop, but it loaded {platforms}"
            assert plugins / f"platforminputcontexts/{plugin}platforminputcontextplugin.so" in files, sorted(files)
            foreign = [str(each) for each in files if folder not in each.parents and not GIVEN.fullmatch(each.name)]
            assert not foreign, f"the console loaded libraries of the host system: {foreign}"


if __name__ == "__main__":
    main()
