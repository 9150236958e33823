"""Finds the program viv."""
import functools
import pathlib
import shutil
import subprocess

VERSION = "0.1.0"
TIMEOUT_SECONDS = 180  # viv's own timeouts are shorter.


class VivariumError(Exception):
    """The program viv is unusable, or one of its commands has failed. The message has the cause."""


@functools.cache
def find_viv() -> str:
    """Returns the path of the viv in the platform wheel, or else of that on PATH. It must have this package's version."""
    advice = f"Install the platform wheel of pytest-vivarium {VERSION}, which contains viv, or put viv {VERSION} on PATH."
    program = shutil.which("viv", path=pathlib.Path(__file__).with_name("bin")) or shutil.which("viv")
    if program is None:
        raise VivariumError(f"The program viv was not found. {advice}")

    done = subprocess.run([program, "--version"], capture_output=True, encoding="utf-8", errors="replace", timeout=TIMEOUT_SECONDS)
    if done.stdout.strip() != f"viv {VERSION}":
        raise VivariumError(f'"{program} --version" printed "{(done.stdout + done.stderr).strip()}". {advice}')
    return str(pathlib.Path(program).absolute())
