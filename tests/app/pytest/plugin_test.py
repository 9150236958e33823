"""Tests the fixture `zookeeper`: directly, and in other runs of pytest."""
import json
import os
import pathlib
import socket
import subprocess
import sys
import time

import pytest
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss

from pytest_vivarium import VivariumError

PYTEST = [sys.executable, "-m", "pytest", "-p", "pytest_vivarium.plugin"]
SUITE = """
import pytest
from kazoo.client import KazooClient

@pytest.mark.parametrize("attempt", "ab")
def test_clean(zookeeper, attempt):
    client = KazooClient(zookeeper.connect_string, command_retry={"max_tries": -1})
    client.start()
    client.retry(client.create, "/app/job-", sequence=True)
    assert len(client.retry(client.get_children, "/app")) == 2, "expected the seed and one job"
    assert "," not in zookeeper.connect_string
"""


@pytest.fixture(autouse=True)
def home(tmp_path, monkeypatch):
    for name in "XDG_DATA_HOME", "TMPDIR":
        monkeypatch.setenv(name, str(tmp_path))


@pytest.fixture
def client(zookeeper):
    client = KazooClient(zookeeper.connect_string, command_retry={"max_tries": -1})
    client.start(60)
    yield client
    client.stop()
    client.close()


@pytest.fixture
def project(pytester):
    """A project below the working directory of pytest."""
    directory = pytester.mkdir("shop")
    (directory / "colour").mkdir()
    (directory / "colour/blue").touch()
    (directory / "vivarium.yaml").write_text("{servers: 1, clientPort: 1, import: colour=/app}")
    (directory / "test_shop.py").write_text(SUITE)
    return directory


def wait_for(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


def is_listening(connect_string):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", int(connect_string.rpartition(":")[2]))) == 0


def test_a_znode_survives_the_leader(zookeeper, client):
    client.create("/lock", ephemeral=True)
    killed = zookeeper.kill_leader()
    assert zookeeper.leader() != killed
    assert client.retry(client.exists, "/lock")


def test_a_failure_shows_the_last_requests_without_those_of_the_seed(pytester, project):
    file = pytester.makepyfile("""
        from kazoo.client import KazooClient

        def test_fails(zookeeper):
            client = KazooClient(zookeeper.connect_string)
            client.start(60)
            assert client.exists("/missing")

        def test_passes(zookeeper):
            pass
    """)
    result = pytester.run(*PYTEST, "-rA", file.rename(project / file.name))
    result.assert_outcomes(passed=1, failed=1)
    result.stdout.re_match_lines([".* Last ZooKeeper requests .*", ".* client 1  exists /missing +NoNode"])
    assert result.stdout.str().count("Last ZooKeeper requests") == 1


def test_the_path_of_a_lock_expires_its_holder(zookeeper, client):
    holder = KazooClient(zookeeper.connect_string)
    holder.start(60)
    try:
        holder.create("/lock/z__lock__", ephemeral=True, sequence=True, makepath=True)
        client.sync("/lock")
        client.create("/lock/a__lock__", ephemeral=True, sequence=True)
        zookeeper.expire("/lock")
        client.sync("/lock")
        assert client.get_children("/lock") == ["a__lock__0000000001"]
    finally:
        holder.stop()


def test_kazoo_reconnects_after_a_reset(zookeeper, client):
    for _ in range(20):
        client.create("/n-", sequence=True)
    session = client.client_id[0]
    zookeeper.command("reset", "--yes")
    wait_for(lambda: client.connected and client.client_id[0] != session)
    assert client.retry(client.get_children, "/") == ["zookeeper"]


def test_server_faults(zookeeper):
    def states():
        return [server["state"] for server in zookeeper.status()["servers"]]

    zookeeper.pause(1)
    zookeeper.kill(2)
    zookeeper.stop(3)
    assert states() == ["PAUSED", "CRASHED", "STOPPED"]
    with pytest.raises(VivariumError, match="no leader"):
        zookeeper.leader(0)

    zookeeper.resume()
    zookeeper.start()
    zookeeper.restart("follower")
    wait_for(lambda: sorted(states()) == ["FOLLOWING", "FOLLOWING", "LEADING"])
    with pytest.raises(VivariumError, match="viv ensemble kill 9 failed: .*9"):
        zookeeper.kill(9)


def test_link_and_disk_faults(zookeeper):
    def faults():
        return json.loads(zookeeper.command("faults", "--json"))

    zookeeper.slow_disk(1, 5)
    zookeeper.delay_link(1, 2, 6)
    zookeeper.cut(2, 3)
    assert faults()["slowDisks"] == [{"server": 1, "delayMs": 5}]
    assert faults()["delayedLinks"] == [{"from": 1, "to": 2, "delayMs": 6}]
    assert faults()["cutLinks"] == [{"from": 2, "to": 3}]

    zookeeper.heal(2, 3)
    zookeeper.split(1)
    assert sorted(faults()["partition"]) == [[1], [2, 3]]
    zookeeper.clear_faults()
    assert not any(faults().values())


@pytest.mark.zookeeper(servers=1)
def test_session_faults(zookeeper, client):
    assert zookeeper.leader() == len(zookeeper.status()["servers"]) == 1
    session, states = client.client_id[0], []
    client.add_listener(states.append)
    zookeeper.lose_reply(session)
    with pytest.raises(ConnectionLoss):
        client.create("/lock", ephemeral=True)
    assert client.retry(client.exists, "/lock")

    zookeeper.disconnect("/lock")
    wait_for(lambda: states == ["SUSPENDED", "CONNECTED"] * 2)
    zookeeper.delay(session, 7)
    zookeeper.stall(session)
    [faults] = [each["faults"] for each in zookeeper.status()["faults"]["sessions"]]
    assert (faults["latencyMs"], faults["stalled"]) == (7, True)

    zookeeper.clear_faults()
    zookeeper.expire(session)
    wait_for(lambda: "LOST" in states)
    assert client.retry(client.exists, "/lock") is None


def test_each_test_of_parallel_runs_gets_a_clean_lab_with_the_definition(project, tmp_path):
    runs = [subprocess.Popen(PYTEST, stdout=subprocess.PIPE, text=True) for _ in range(2)]
    for output in [run.communicate()[0] for run in runs]:
        assert "2 passed" in output
    assert not list(tmp_path.glob("vivarium-lab-*"))


def test_a_mistake_in_the_file_is_reported(pytester, project):
    (project / "vivarium.yaml").write_text("server: 1")
    pytester.run(*PYTEST).stdout.fnmatch_lines(["*vivarium.yaml:1: Unknown key*"])


def test_the_fault_search_finds_a_bug_in_an_unchanged_test(project):
    done = subprocess.run(["viv", "ensemble", "run", "--faults", "lose-reply", "--json", "--", *PYTEST, "test_shop.py::test_clean[a]"],
                          cwd=project, capture_output=True, text=True)
    [failure] = json.loads(done.stdout)["failures"]
    assert "expected the seed and one job" in "".join(failure["errors"])


def test_a_lab_that_the_users_variables_name_is_left_alone(zookeeper, client, pytester, monkeypatch):
    monkeypatch.setenv("VIV_LAB", zookeeper.directory)
    monkeypatch.setenv("ZOOKEEPER_CONNECT", zookeeper.connect_string)
    pytester.makepyfile("""
        from kazoo.client import KazooClient

        def test_writes(zookeeper):
            client = KazooClient(zookeeper.connect_string)
            client.start(60)
            client.create("/written")
    """)
    pytester.run(*PYTEST).assert_outcomes(passed=1)
    client.sync("/")
    assert client.exists("/written") is None


def test_the_lab_of_run_is_neither_shared_nor_replaced(pytester):
    pytester.makepyfile("""
        import os, pytest
        @pytest.mark.parametrize("attempt", "ab")
        def test_same(zookeeper, attempt):
            assert zookeeper.connect_string == os.environ["ZOOKEEPER_CONNECT"]
        @pytest.mark.zookeeper(servers=3)
        def test_large(zookeeper):
            pass""")
    in_a_lab = "viv", "ensemble", "run", "--servers", "1", "--", *PYTEST
    pytester.run(*in_a_lab, "-k", "same").stdout.fnmatch_lines(["E *Select one test*", "*1 passed*1 error*"])
    pytester.run(*in_a_lab, "-k", "large").stdout.fnmatch_lines(["E *Add --servers 3*"])


def test_the_lab_ends_after_kill_9(pytester, tmp_path):
    pytester.makepyfile("""
        def test_waits(zookeeper):
            print("\\nLAB", zookeeper.connect_string, flush=True)
            input()""")
    with subprocess.Popen([*PYTEST, "-s"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as run:
        servers = next(line.split()[1] for line in run.stdout if line.startswith("LAB"))
        assert is_listening(servers)
        run.kill()
    wait_for(lambda: not is_listening(servers) and not list(tmp_path.glob("vivarium-lab-*")))


def test_a_missing_or_different_viv_says_what_to_install(pytester, project, monkeypatch):
    programs = pytester.mkdir("programs")
    monkeypatch.setenv("PATH", str(programs))
    pytester.run(*PYTEST).stdout.fnmatch_lines(["E *viv was not found. Install the platform wheel*"])

    pathlib.Path(programs / "viv").write_text("#!/bin/sh\necho viv 0.0.1\n")
    os.chmod(programs / "viv", 0o755)
    pytester.run(*PYTEST).stdout.fnmatch_lines(['E *printed "viv 0.0.1". Install the platform wheel*'])
