"""Installs, uses and purges the Debian package in a minimal root: installed_test.py FOLDER, where FOLDER is from
installers/release/debian. The root contains only the package's dependencies.
"""
import os
import pathlib
import re
import shutil
import sys

from bare_root import bare_root, dependencies, run, use


def files(root):
    """Returns all paths in the root, except for temporary files, logs, caches and dpkg's database."""
    found = set()
    for folder, folders, names in os.walk(root):
        below = "/" + os.path.relpath(folder, root)
        if re.match(r"/(proc|tmp|var/lib/dpkg|var/log|var/cache)\b", below):
            folders.clear()
            continue
        found.update(os.path.join(below, name) for name in folders + names)
    return found


def main():
    package = max(pathlib.Path(sys.argv[1]).glob("*.deb"), key=os.path.getmtime)  # Older versions may be there too.
    with bare_root(dependencies(package)) as root:
        shutil.copy(package, root / "tmp/vivarium.deb")
        (root / "var/lib/private").mkdir(mode=0o700)  # systemd would create this, but it does not run in this root.
        before = files(root)
        # Recreate the state directory layout of the first package.
        run("chroot", root, "install", "-d", "/var/lib/private/vivarium/old/version-2")
        (root / "var/lib/vivarium").symlink_to("private/vivarium")
        run("chroot", root, "dpkg", "--install", "/tmp/vivarium.deb")
        state = root / "var/lib/vivarium"
        assert not state.is_symlink() and (state / "old/version-2").is_dir(), "the old data is unreachable after the upgrade"
        use(root, "/usr")
        # Create the files that a service leaves after it has run.
        run("chroot", root, "install", "-D", "/usr/share/doc/vivarium/zoo_sample.cfg", "/etc/vivarium/main.cfg")
        run("chroot", root, "install", "-d", "/var/lib/private/vivarium/main", "/var/lib/vivarium")
        run("chroot", root, "dpkg", "--purge", "vivarium")
        left = files(root) ^ before
        assert not left, f"the purge did not restore the original set of files: {sorted(left)}"


if __name__ == "__main__":
    main()
