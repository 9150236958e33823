"""Remembers which checks of C++ sources have passed, so that .ci/lint and .ci/includes do not repeat them.

A proof is an empty file in ~/.cache/vivarium/proofs. Its name is a hash of everything that decides the check's result: the
checking program and its settings, the compile command, and the name and contents of every file that the source includes.
The includes are resolved again on each run. The hash omits the location of the checkout, so all clones share their proofs.
Delete the directory to check everything again.
"""
import collections.abc
import hashlib
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import tempfile
import time
import typing

ROOT = pathlib.Path(__file__).resolve().parent.parent
PROOFS = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "vivarium/proofs"
UNUSED_SECONDS = 30 * 24 * 3600


class Unit(typing.NamedTuple):
    """A source with its compile command, and the directory in which that command runs."""
    source: str
    arguments: list[str]
    directory: str


def included_files(units: list[Unit]) -> dict[str, list[str]]:
    """Returns the files that the compiler reads for each source, including the source itself and the system's headers.

    A source is absent if it cannot be preprocessed, or if clang-scan-deps is not installed. It then never has a proof.
    """
    scanner = shutil.which("clang-scan-deps-22") or shutil.which("clang-scan-deps-19")
    if not scanner or not units:
        return {}

    with tempfile.NamedTemporaryFile("w", suffix=".json") as database:
        json.dump([{"file": unit.source, "arguments": unit.arguments, "directory": unit.directory} for unit in units], database)
        database.flush()
        done = subprocess.run([scanner, "-compilation-database", database.name, "-format", "experimental-full"],
                              capture_output=True, text=True)

    scanned = json.loads(done.stdout or "{}").get("translation-units", [])
    return {command["input-file"]: command["file-deps"] for unit in scanned for command in unit["commands"]}


def units_in(build: pathlib.Path) -> list[Unit]:
    """Returns the units in the compilation database of a build directory."""
    database = json.loads((build / "compile_commands.json").read_text())
    return [Unit(unit["file"], shlex.split(unit["command"]), unit["directory"]) for unit in database]


def identity(program: str) -> str:
    """Returns a text that changes when the program is replaced by another version or build."""
    version = subprocess.run([program, "--version"], capture_output=True, text=True).stdout
    lines = [line for line in version.splitlines() if "Host CPU" not in line]  # The processor does not affect a check.
    executable = pathlib.Path(shutil.which(program) or program)
    return "\n".join([*lines, hashlib.sha256(executable.read_bytes()).hexdigest()])


def proof_of(settings: list[str], files: list[str]) -> pathlib.Path | None:
    """Returns the proof for these settings and the present contents of these files, or None if a file cannot be read."""
    try:
        contents = [pathlib.Path(name).read_bytes() for name in files]
    except OSError:
        return None

    digest = hashlib.sha256()
    for part in [os.fsencode(text) for text in settings + files] + contents:
        # The location also occurs in contents, because the sources of a unity build include others by their absolute paths.
        digest.update(hashlib.sha256(part.replace(os.fsencode(ROOT), b"\0root")).digest())
    return PROOFS / digest.hexdigest()


def run_unless_proved(check: collections.abc.Callable[[], bool], settings: list[str], files: list[str]) -> bool | None:
    """Runs a check and returns whether it passed. Returns None instead if it has passed before with the same inputs.

    `settings` and `files` must contain everything that decides the result. If `files` is empty, the inputs are unknown, and the
    check always runs. Several threads and processes may call this function at once.
    """
    proof = proof_of(settings, files) if files else None
    if proof and proof.exists():
        keep(proof)
        return None

    passed = check()

    # If a file was edited during the check, it is unknown which contents have passed.
    if passed and proof and proof == proof_of(settings, files):
        keep(proof)
    return passed


def keep(proof: pathlib.Path) -> None:
    """Stores a proof or marks it as used. A read-only cache is not an error, because it only costs time."""
    try:
        PROOFS.mkdir(parents=True, exist_ok=True)
        proof.touch()
    except OSError:
        pass


def delete_unused() -> None:
    """Deletes the proofs that no run has needed for 30 days."""
    for proof in PROOFS.glob("*"):
        try:
            if proof.stat().st_mtime < time.time() - UNUSED_SECONDS:
                proof.unlink()
        except OSError:  # Another run has deleted it, or the cache is read-only.
            pass
