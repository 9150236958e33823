#!/usr/bin/env python3
"""Measures subtree operations on a local Apache server, through a proxy with a 150 ms round trip and 1 MB/s each way.

    tests/bench/link.py [--viv build/package/bin/viv] [--dir build/bench] [--direct] [OPERATION ...]

The tree has 20,000 values of 100 bytes below 100 parents. "Link" is the time that an operation's bytes need, plus ten round
trips. "Limit" is the shortest possible time of the requests that it needs; see link_limit.py. The target is 1.25 times the link,
or 1.1 times the limit if that would be impossible.

Meanwhile, another client reads a znode every 5 ms without the proxy. With --direct, the operations bypass the proxy too.
The operations of the console need link_bench, which the target `benchmarks` builds. Prints Markdown.
"""
import argparse
import asyncio
import contextlib
import multiprocessing
import pathlib
import shutil
import socket
import subprocess
import tempfile
import time

from kazoo.client import KazooClient

import compare
import link_limit
import space
from link_limit import BYTES_PER_SECOND, ROUND_TRIP

SHELL = {"find-name": "find /app -name key1", "find-value": "find /app -value x", "du": "du /app", "export": "export /app",
         "cp": "cp -r /app /copy", "diff": "diff /app /copy", "deleteall": "deleteall /copy"}
CONSOLE = ("sort", "names", "values", "copy", "delete", "select")


def run_proxy(listener, server, carried):
    """Forwards connections to the server, and adds the bytes of each direction to `carried`."""
    async def carry(reader, writer, direction):
        loop, free_at = asyncio.get_running_loop(), 0
        while data := await reader.read(4096):
            carried[direction] += len(data)
            free_at = max(free_at, loop.time()) + len(data) / BYTES_PER_SECOND
            loop.call_at(free_at + ROUND_TRIP / 2, writer.write, data)
        loop.call_at(free_at + ROUND_TRIP, writer.close)

    async def accept(reader, writer):
        writer.get_extra_info("socket").setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        responses, requests = await asyncio.open_connection(*server.split(":"))
        await asyncio.gather(carry(reader, requests, 0), carry(responses, writer, 1), return_exceptions=True)

    async def serve():
        await (await asyncio.start_server(accept, sock=listener)).serve_forever()

    asyncio.run(serve())


@contextlib.contextmanager
def server_with_proxy(folder, viv):
    """Runs an Apache server in `folder`. Yields a direct client, the addresses of the server and the proxy, and the proxy's byte counts."""
    compare.OTHERS["other"] = compare.apache(compare.peers.JAVA_CLASSPATH)
    server = compare.Team("other", folder, str(viv), 1)
    listener, carried = socket.create_server(("127.0.0.1", 0)), multiprocessing.Array("q", 2)
    multiprocessing.Process(target=run_proxy, args=(listener, server.connect(), carried), daemon=True).start()

    client = KazooClient(server.connect(), timeout=40)
    try:
        server.start()
        client.start()
        yield client, server.connect(), f"127.0.0.1:{listener.getsockname()[1]}", carried
    finally:
        client.stop()
        server.stop()
        shutil.rmtree(folder)


def create_trees(client):
    space.load(client, ((path, b"v" * size) for path, size in link_limit.tree("/app").items()))
    for path, size in link_limit.LARGE.items():
        client.create(path, b"v" * size)


def measure(name, command, client, carried):
    limit = link_limit.LIMITS[name]
    carried[:] = [0, 0]
    latencies = []
    with tempfile.TemporaryFile() as output:
        start = time.monotonic()
        process = subprocess.Popen(command, stdout=output)
        while process.poll() is None:
            sent = time.monotonic()
            client.get("/app")
            latencies.append(1000 * (time.monotonic() - sent))
            time.sleep(0.005)
        seconds = time.monotonic() - start
        if process.returncode != 0:
            raise subprocess.CalledProcessError(process.returncode, command)
        if name == "select":
            output.seek(0)
            name += f" (slowest: {float(output.read()):.2f} s)"
    latencies.sort()
    link = max(carried) / BYTES_PER_SECOND + 10 * ROUND_TRIP
    median, slow = latencies[len(latencies) // 2], latencies[len(latencies) * 99 // 100]
    target = 1.25 * link if 1.25 * link >= limit else 1.1 * limit
    print(f"| {name} | {seconds:.1f} | {link:.1f} | {limit:.1f} | {target:.1f} | {median:.1f} | {slow:.1f} |", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--viv", default="build/package/bin/viv")
    parser.add_argument("--dir", default="build/bench")
    parser.add_argument("--direct", action="store_true")
    known = ["idle", *SHELL, *CONSOLE]
    parser.add_argument("operations", nargs="*", metavar="OPERATION", default=known, help=", ".join(known))
    arguments = parser.parse_args()
    if not set(arguments.operations) <= set(known):
        parser.error(f"the operations are {', '.join(known)}")
    folder, viv = pathlib.Path(arguments.dir).resolve() / "link", pathlib.Path(arguments.viv).resolve()

    with server_with_proxy(folder, viv) as (client, direct, slow, carried):
        address = direct if arguments.direct else slow
        commands = {"idle": ["sleep", "3"]}
        commands |= {name: [viv, "shell", "-server", address, *line.split()] for name, line in SHELL.items()}
        commands |= {name: [viv.with_name("link_bench"), address, name] for name in CONSOLE}

        create_trees(client)
        print("| Operation | Time (s) | Link (s) | Limit (s) | Target (s) | Other client, median (ms) | 99th percentile (ms) |")
        print("|---" * 7 + "|")
        for name in arguments.operations:
            measure(name, commands[name], client, carried)


if __name__ == "__main__":
    main()
