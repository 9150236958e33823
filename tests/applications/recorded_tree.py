"""Records an application's subtree, with its ephemeral znodes, in tests/vectors/applications. See the README there."""
import base64
import json
import pathlib
import re
import socket

import maven

FOLDER = pathlib.Path(__file__).resolve().parents[1] / "vectors/applications"


def znodes_below(client, path):
    """Yields the znode and its descendants, parents first."""
    value, stat = client.get(path)
    znode = {"path": path, "czxid": stat.czxid, "ctime": stat.ctime, "ephemeralOwner": stat.ephemeralOwner}
    try:
        yield {**znode, "data": (value or b"").decode()}
    except UnicodeDecodeError:
        yield {**znode, "dataBase64": base64.b64encode(value).decode()}

    for name in sorted(client.get_children(path)):
        yield from znodes_below(client, f"{path}/{name}")


def record(client, name, path, reported):
    """Writes NAME.json, with one znode per line. `reported` is the application's own description of its state."""
    znodes = ",\n".join(map(json.dumps, znodes_below(client, path)))
    # Helix stores the name of its host, and Dubbo the location of its classes.
    znodes = re.sub(rf"\b{re.escape(socket.gethostname())}\b", "localhost", znodes.replace(str(maven.CACHE), "/cache"))
    (FOLDER / f"{name}.json").write_text(f'{{"reported": {json.dumps(reported)},\n"znodes": [\n{znodes}\n]}}\n')
