"""Tests mixed ensembles of Vivarium and Apache servers: each kind as leader, each synchronisation method, and rolling
replacement while clients write. Prints a table of the results. Exits with 1 if any case fails.

    /usr/bin/python3 tests/interop/matrix.py [CLASSPATH ...]

The system's Apache ZooKeeper is always tested. Each class path, in the format of INTEROP_CLASSPATH, adds a version."""
import os
import sys
import time
import traceback

import peers
from mixed_test import Mixed
from reconfig_test import Load

OURS, APACHE = "vivarium", "apache"
SIZES = (3, 5)


def synchronised(leader, size):
    """Tests SNAP and DIFF under this kind of leader, then lets the old leader rejoin under the other kind."""
    other = APACHE if leader == OURS else OURS
    kinds = [other, other, leader] if size == 3 else [other, leader, leader, other, leader]
    play = Mixed()
    try:
        play.live(kinds)
    finally:
        play.doCleanups()


def replaced(size):
    """Replaces the Apache servers with ours one by one, leader last, and then back again, while clients write."""
    with peers.Ensemble([APACHE] * size) as ensemble:
        ensemble.start()
        load = Load(ensemble.servers)
        try:
            for kind in (OURS, APACHE):
                leader = ensemble.leader()
                for server in sorted(ensemble.servers, key=lambda one: one is leader):
                    server.stop()
                    server.kind = kind
                    server.start()
                    ensemble.wait_serving()
                    load.go_on()
            load.stop()
            load.clients[0].sync("/")  # its server may be behind the others
            there = set(load.clients[0].get_children("/"))
            assert not load.lost, f"sessions were lost: {load.lost}"
            assert not [path for path in load.acknowledged if path[1:] not in there], "writes were lost"
        finally:
            load.stop()
            for client in load.clients:
                client.stop()
                client.close()


# The table rows that each scenario confirms if it passes.
PLAYS = [
    (lambda size: synchronised(OURS, size),
     ["Vivarium leader: an empty Apache server joins (SNAP)",
      "Vivarium leader: an Apache server rejoins after missing transactions (DIFF)",
      "Apache leader: a Vivarium server rejoins with uncommitted transactions (TRUNC)"]),
    (lambda size: synchronised(APACHE, size),
     ["Apache leader: an empty Vivarium server joins (SNAP)",
      "Apache leader: a Vivarium server rejoins after missing transactions (DIFF)",
      "Vivarium leader: an Apache server rejoins with uncommitted transactions (SNAP instead of TRUNC)"]),
    (replaced,
     ["Rolling replacement of Apache servers with Vivarium servers while clients write",
      "Rolling replacement of Vivarium servers with Apache servers while clients write"]),
]


def main():
    table = {row: [] for _, rows in PLAYS for row in rows}
    columns = []
    for path in [None, *sys.argv[1:]]:
        if path:
            os.environ["INTEROP_CLASSPATH"] = path
        peers.JAVA_CLASSPATH, version = peers.find_apache()
        for size in SIZES:
            columns.append(f"{size} servers, Apache {'.'.join(map(str, version))}")
            for play, rows in PLAYS:
                begun = time.monotonic()
                try:
                    play(size)
                    cell = "yes"
                except Exception:  # The remaining scenarios still run.
                    traceback.print_exc()
                    cell = "no"
                print(f"{columns[-1]}: {cell} in {time.monotonic() - begun:.0f} s: {rows[0]} ...", flush=True)
                for row in rows:
                    table[row].append(cell)
    print("\n| | " + " | ".join(columns) + " |\n|" + "---|" * (len(columns) + 1))
    for row, cells in sorted(table.items()):
        print(f"| {row} | " + " | ".join(cells) + " |")
    return 0 if all(cell == "yes" for cells in table.values() for cell in cells) else 1


if __name__ == "__main__":
    sys.exit(main())
