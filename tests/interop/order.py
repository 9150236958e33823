"""Checks what clients observed on registers, which are znodes that several clients write and read.

ZooKeeper guarantees that writes are linearizable, and that each client sees the states of all znodes in one global order,
possibly with a delay. `begun` and `ended` are values of a shared counter, not times.
"""
import bisect
import collections
import math

REFUSED = "refused"  # The expected version did not match.
UNKNOWN = None       # The connection was lost before the response.

# A write to one register. `expected` is the version that it required, or None. `version` is the version that it
# created, REFUSED or UNKNOWN.
Write = collections.namedtuple("Write", "begun ended expected version")
# What a client learned from a read or from its own successful write: version, zxid and data.
Seen = collections.namedtuple("Seen", "register version zxid data")


class Disorder(AssertionError):
    """A history that no order explains."""


def check_writes(writes, version=0):
    """Finds an order of one register's writes that explains every response and respects real time. `version` is the
    initial version. Raises Disorder if there is no such order.

    This is Wing and Gong's algorithm: a backtracking search that remembers the states it has visited. A write without a
    response may take effect at any time after it began, or never. Such writes are interchangeable, so only the earliest
    is tried."""
    known = sorted(write for write in writes if write.version is not UNKNOWN)
    lost = sorted(write.begun for write in writes if write.version is UNKNOWN and write.expected is None)
    lost_for = {}  # an expected version -> the earliest begin; only one of them can succeed
    for write in writes:
        if write.version is UNKNOWN and write.expected is not None:
            lost_for[write.expected] = min(write.begun, lost_for.get(write.expected, math.inf))

    # A search state: the first known write that is not placed yet, the later ones that are placed, the number of lost
    # writes that are placed, and the version of the register.
    tried, stack, farthest = set(), [(0, frozenset(), 0, version)], 0
    while stack:
        state = stack.pop()
        if state in tried:
            continue
        tried.add(state)
        first, placed, used, version = state
        farthest = max(farthest, first)
        if first == len(known):
            return
        open_writes, limit = [], math.inf  # A write that begins after another has ended comes after it.
        for index in range(first, len(known)):
            if known[index].begun > limit:
                break
            if index not in placed:
                open_writes.append(index)
                limit = min(limit, known[index].ended)
        if used < len(lost) and lost[used] < limit:
            stack.append((first, placed, used + 1, version + 1))
        if lost_for.get(version, math.inf) < limit:
            stack.append((first, placed, used, version + 1))
        for index in open_writes:
            write = known[index]
            if write.begun > limit:
                continue
            fits = write.expected in (None, version)
            if write.version is REFUSED:
                after = version if not fits else None
            else:
                after = version + 1 if fits and write.version == version + 1 else None
            if after is None:
                continue
            next_first, next_placed = first, placed | {index}
            while next_first in next_placed:
                next_placed -= {next_first}
                next_first += 1
            stack.append((next_first, next_placed, used, after))
    raise Disorder(f"no order explains the writes; the search ends before {known[farthest:farthest + 5]}")


def check_views(views):
    """`views` lists each client's observations in order. Raises Disorder if two clients saw different data for one
    version, or if a client saw an older state after a newer one, on any registers."""
    versions = collections.defaultdict(dict)  # register -> version -> (zxid, data)
    for view in views:
        for seen in view:
            known = versions[seen.register].setdefault(seen.version, (seen.zxid, seen.data))
            if known != (seen.zxid, seen.data):
                raise Disorder(f"{seen.register} at version {seen.version} is {known} and {(seen.zxid, seen.data)}")
    changes = {}  # register -> its zxids, in the order of the versions
    for register, known in versions.items():
        changes[register] = [zxid for _, (zxid, _) in sorted(known.items())]
        if changes[register] != sorted(set(changes[register])):
            raise Disorder(f"the zxids of {register} do not rise with its versions: {changes[register]}")
    for number, view in enumerate(views):
        now = 0  # the earliest state of all registers that explains what the client has seen so far
        for place, seen in enumerate(view):
            later = bisect.bisect_right(changes[seen.register], seen.zxid)
            over = changes[seen.register][later] if later < len(changes[seen.register]) else math.inf
            now = max(now, seen.zxid)
            if now >= over:
                raise Disorder(f"client {number} had seen the state of {now:#x} and then saw {seen}, which was over at "
                               f"{over:#x}; before: {view[max(place - 3, 0):place]}")
