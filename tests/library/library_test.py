#!/usr/bin/env python3
"""Builds and runs the program in resources/help/library.md as a separate project outside the checkout.

    library_test.py installed|fetched SOURCE BUILD

"installed" uses the output of `cmake --install BUILD --component library`. "fetched" uses FetchContent with a temporary Git
repository that holds the current files of SOURCE. The program, its CMakeLists.txt and the expected output all come from
the page.
"""
import os
import pathlib
import re
import subprocess
import sys
import tempfile

CMAKE = os.environ.get("CMAKE", "cmake")
ADDRESS = "https://example.org/vivarium.git"  # The placeholder URL in the page.
QUICK = ["-G", "Ninja", "-DCMAKE_BUILD_TYPE=None", "-DCMAKE_CXX_FLAGS=-O0", "-DCMAKE_UNITY_BUILD=ON",
         "-DCMAKE_UNITY_BUILD_BATCH_SIZE=12"]


def run(*command, **more):
    done = subprocess.run([str(part) for part in command], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, **more)
    if done.returncode != 0:
        sys.exit(f"{' '.join(map(str, command))}\nended with {done.returncode}:\n{done.stdout}")
    return done.stdout


def blocks(page, language):
    """Returns the page's code blocks in a language."""
    fences = re.findall(r"^```(\w*)\n(.*?)^```$", page, re.M | re.S)
    return [text for named, text in fences if named == language]


def repository(source, at):
    """Creates a Git repository from the tracked and unignored files of `source`, and returns its URL."""
    listed = run("git", "-C", source, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
    there = "\0".join(name for name in listed if name and (source / name).is_file())
    run("git", "init", "-q", "-b", "main", at)
    git = ["git", "-C", source, f"--git-dir={at}/.git", f"--work-tree={source}"]
    run(*git, "add", "--force", "--pathspec-from-file=-", "--pathspec-file-nul", input=there)
    run(*git, "-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-q", "-m", "All files")
    return f"file://{at}"


def main():
    way, source, build = sys.argv[1], pathlib.Path(sys.argv[2]), pathlib.Path(sys.argv[3])
    page = (source / "resources/help/library.md").read_text(encoding="utf-8")
    [program], [printed] = blocks(page, "cpp"), blocks(page, "text")
    fetched, installed = blocks(page, "cmake")
    with tempfile.TemporaryDirectory(prefix="vivarium-library-") as folder:
        project = pathlib.Path(folder) / "example"
        project.mkdir()
        (project / "main.cpp").write_text(program, encoding="utf-8")
        options = []
        if way == "fetched":
            assert ADDRESS in fetched
            text = fetched.replace(ADDRESS, repository(source, pathlib.Path(folder) / "vivarium.git"))
        else:
            prefix = pathlib.Path(folder) / "prefix"
            run(CMAKE, "--install", build, "--component", "library", "--prefix", prefix)
            text, options = installed, [f"-DCMAKE_PREFIX_PATH={prefix}"]
        (project / "CMakeLists.txt").write_text(text, encoding="utf-8")
        run(CMAKE, "-S", project, "-B", project / "build", *QUICK, *options)
        run(CMAKE, "--build", project / "build", "--target", "example")
        told = run(project / "build" / "example")
        if told != printed:
            sys.exit(f"Expected output:\n{printed}\nActual output:\n{told}")


if __name__ == "__main__":
    main()
