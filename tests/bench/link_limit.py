"""Computes the shortest possible time of each operation of link.py from ZooKeeper's wire format, without running Vivarium.

An operation has phases that cannot overlap: nothing is written before the whole source has been read and reviewed. A phase is limited
by its bytes in one direction, or by the requests that ZooKeeper cannot batch, of which only IN_FLIGHT may be pending. Those are the
requests for an ACL or for a stat without its value. A value is read only if it is needed, and only when a stat has shown its size.
In addition, an operation waits for one round trip in each step that depends on a response.
"""
import collections
import posixpath

ROUND_TRIP, BYTES_PER_SECOND = 0.15, 1e6
IN_FLIGHT = 500  # Half of a standalone server's globalOutstandingLimit. Above that limit, the server throttles all its clients.

# The sizes of records in bytes. A string has a length prefix, and OPEN_ACL is world:anyone.
REQUEST_HEADER, RESPONSE_HEADER, MULTI_HEADER, INT, STAT, OPEN_ACL = 12, 20, 9, 4, 68, 27

Cost = collections.namedtuple("Cost", "requests sent received")


def tree(root):
    """Returns the size of each znode's value by its path, with parents first."""
    parents = [f"{root}/p{number}" for number in range(100)]
    return dict.fromkeys([root, *parents], 0) | {f"{parent}/key{number}": 100 for parent in parents for number in range(200)}


def single(znodes, response):
    """Returns the cost of one request for each znode."""
    return Cost(len(znodes), sum(REQUEST_HEADER + INT + len(path) for path in znodes), len(znodes) * (RESPONSE_HEADER + response))


def batched(znodes, request, response):
    """Returns the cost of one operation for each znode in multi or multiRead requests, with the given total sizes."""
    return Cost(0, sum(MULTI_HEADER + INT + len(path) for path in znodes) + request, len(znodes) * MULTI_HEADER + response)


def names(znodes):
    return Cost(0, 0, sum(INT + len(posixpath.basename(path)) for path in znodes))


def stats(znodes):
    return single(znodes, STAT)


def acls(znodes):
    return single(znodes, OPEN_ACL + STAT)


def lists(znodes):
    return batched(znodes, len(znodes), len(znodes) * INT)


def values(znodes):
    return batched(znodes, len(znodes), sum(INT + size + STAT for size in znodes.values()))


def creations(znodes):
    return batched(znodes, sum(INT + size + OPEN_ACL + INT for size in znodes.values()), sum(INT + len(path) for path in znodes))


def deletions(znodes):
    return batched(znodes, len(znodes) * INT, 0)


def phase(steps, *costs):
    """Returns the seconds of a phase whose longest chain of dependent requests has this many steps."""
    requests, sent, received = map(sum, zip(*costs))
    return steps * ROUND_TRIP + max((requests / IN_FLIGHT - 1) * ROUND_TRIP, max(sent, received) / BYTES_PER_SECOND)


APP, COPY = tree("/app"), tree("/copy")
SORTED = list(APP)[-10_000:]
LARGE = {"/large": 0} | {f"/large/{number}": 800_000 for number in range(60)}

LEVELS = 3
SESSION = 2 * ROUND_TRIP  # The session is opened and closed.
SEARCH_NAMES = phase(LEVELS, names(APP), lists(APP))
SEARCH_VALUES = phase(LEVELS + 1, names(APP), stats(APP), values(APP))
READ = phase(LEVELS + 1, names(APP), acls(APP), values(APP))
WRITE = ROUND_TRIP + phase(1, creations(COPY))  # The review first finds that the destination does not exist.

# The time of each operation in seconds.
LIMITS = {name: SESSION + seconds for name, seconds in {
    "find-name": SEARCH_NAMES,
    "find-value": SEARCH_VALUES,
    "du": phase(LEVELS, names(APP), stats(APP)),
    "export": READ,
    "cp": READ + WRITE,
    "diff": phase(LEVELS + 1, *(part(side) for side in (APP, COPY) for part in (names, acls, values))),
    "deleteall": phase(LEVELS + 1, names(COPY), lists(COPY), deletions(COPY)),
    "sort": phase(1, stats(SORTED)),
    "names": SEARCH_NAMES,
    "values": SEARCH_VALUES,
    # The console reads the whole source again after the review, and compares it.
    "copy": 2 * READ + WRITE,
    # After the review, each znode is read for undo, which also shows whether it has changed.
    "delete": phase(LEVELS, names(COPY), acls(COPY)) + phase(2, values(COPY), deletions(COPY)),
    "select": phase(LEVELS, names(LARGE), acls(LARGE), values(LARGE)),
}.items()} | {"idle": 0}
