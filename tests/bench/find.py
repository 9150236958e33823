#!/usr/bin/env python3
"""Measures the console's address bar with 100,000 znodes on a local Apache server, directly and over the slow link of link.py.

    tests/bench/find.py [--viv build/package/bin/viv] [--dir build/bench]

Half of the tree is a Dubbo registry, and half is configuration. For comparison, `find -name` searches the same tree. The script
needs find_bench, which the target `benchmarks` builds. Prints Markdown.
"""
import argparse
import pathlib
import subprocess
import time
import urllib.parse

import link
import space


def paths():
    """Yields 99,996 paths. With the root and /zookeeper, they fill the default limit of a search."""
    yield from ("/dubbo", "/config", "/locks")
    for number in range(1000):
        service = f"com.example.shop.api.Service{number}"
        yield f"/dubbo/{service}"
        yield from (f"/dubbo/{service}/{kind}" for kind in ("providers", "consumers", "routers", "configurators"))
        for host in range(44):
            side = ("provider", "consumer")[host % 2]
            url = f"dubbo://10.0.{host % 8}.{host}:20880/{service}?application=shop&methods=get,list&side={side}&timeout=3000"
            yield f"/dubbo/{service}/{side}s/{urllib.parse.quote(url, safe='')}"
    for number in range(500):
        yield f"/config/app{number}"
        yield from (f"/config/app{number}/setting{key}" for key in range(100))
    yield from (f"/locks/lock-{number}" for number in range(493))


def time_find(viv, address):
    start = time.monotonic()
    subprocess.run([viv, "shell", "-server", address, "find", "/", "-name", "app1"], check=True, stdout=subprocess.DEVNULL)
    return time.monotonic() - start


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--viv", default="build/package/bin/viv")
    parser.add_argument("--dir", default="build/bench")
    arguments = parser.parse_args()
    folder, viv = pathlib.Path(arguments.dir).resolve() / "find", pathlib.Path(arguments.viv).resolve()

    with link.server_with_proxy(folder, viv) as (client, direct, slow, _):
        space.load(client, ((path, b"") for path in paths()))
        time_find(viv, direct)  # This warms up the JVM.
        for address, options in ((direct, []), (slow, ["--slow"])):
            subprocess.run([viv.with_name("find_bench"), "--port", address.split(":")[1], *options], check=False)
            print(f"| `find -name` | {1000 * time_find(viv, address):.1f} ms | |\n", flush=True)


if __name__ == "__main__":
    main()
