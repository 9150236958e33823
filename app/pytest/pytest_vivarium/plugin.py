"""The fixture `zookeeper`, its marker, and its section in the report of a failed test."""
import collections.abc
import contextlib
import os
import subprocess
import typing

import pytest

from pytest_vivarium.lab import Lab, temporary_lab
from pytest_vivarium.program import VivariumError

_RUN_VARIABLE = "VIV_RUN_LAB"  # Only `viv ensemble run` sets it, unlike VIV_LAB.
_FIRST_USER = pytest.StashKey[str]()
_LAB = pytest.StashKey[Lab]()  # An item has it while its lab is running.


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "zookeeper(servers): the number of voting servers in the lab of the fixture zookeeper")


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> collections.abc.Generator[None, typing.Any, None]:
    report = (yield).get_result()
    if not report.failed or _LAB not in item.stash:
        return

    try:
        requests = item.stash[_LAB].last_requests() or "No client has connected."
    except (VivariumError, subprocess.TimeoutExpired) as error:  # It must not replace the test's own failure.
        requests = str(error)
    report.sections.append(("Last ZooKeeper requests", requests))


def _marker_servers(servers: int) -> int:
    """Has the signature of the marker, so that a wrong argument is a TypeError."""
    return servers


def _lab_of_run(request: pytest.FixtureRequest, servers: int | None) -> Lab:
    """Returns the lab of `viv ensemble run`. It may have the user's data, so it is never wiped, and only one test gets it."""
    first_user = request.config.stash.setdefault(_FIRST_USER, request.node.nodeid)
    if first_user != request.node.nodeid or hasattr(request.config, "workerinput"):
        raise VivariumError("viv ensemble run has one lab, but each test needs its own. Select one test, without parallel workers, "
                            "or start pytest without viv ensemble run.")

    lab = Lab(os.environ[_RUN_VARIABLE])
    if servers is not None and servers != sum(not server["observer"] for server in lab.status()["servers"]):
        raise VivariumError(f"This test needs a lab of another size. Add --servers {servers} to viv ensemble run.")
    return lab


@pytest.fixture
def zookeeper(request: pytest.FixtureRequest) -> collections.abc.Iterator[Lab]:
    """A new ZooKeeper ensemble for this test, as the nearest vivarium.yaml defines it. By default, it has three servers."""
    marker = request.node.get_closest_marker("zookeeper")
    servers = None if marker is None else _marker_servers(*marker.args, **marker.kwargs)
    is_below_run = _RUN_VARIABLE in os.environ
    with contextlib.nullcontext(_lab_of_run(request, servers)) if is_below_run else temporary_lab(request.path.parent, servers) as lab:
        request.node.stash[_LAB] = lab
        yield lab
        del request.node.stash[_LAB]
