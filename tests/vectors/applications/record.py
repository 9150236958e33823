#!/usr/bin/python3
"""Runs a real application on Apache ZooKeeper and records the tree that it writes. See README.md.

    record.py curator|clickhouse|patroni

The script uses ports 24000 to 24099 on 127.0.0.1, and replaces NAME.json in its own directory.
"""
import base64
import contextlib
import glob
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request

from kazoo.client import KazooClient

HERE = pathlib.Path(__file__).resolve().parent
SERVER = "127.0.0.1:24000"
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
cleanup = contextlib.ExitStack()


def start(command, **options):
    process = subprocess.Popen(command, start_new_session=True, **options)

    def stop():
        process.terminate()
        process.wait()

    cleanup.callback(stop)
    return process


def wait_for(what, condition):
    deadline = time.monotonic() + 180
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError, KeyError):
            if result := condition():
                return result
        time.sleep(0.5)
    sys.exit(f"Timed out waiting for {what}.")


def http(port, path="", body=None):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"http://127.0.0.1:{port}/{path}", body and body.encode()) as response:
        return response.read().decode()


def class_path():
    names = ["zookeeper", "zookeeper-jute", "zookeeper-recipes-lock", "zookeeper-recipes-election", "guava", "slf4j-api",
             "slf4j-nop", "metrics-core", "snappy-java", "jackson-core", "jackson-databind", "jackson-annotations"]
    curator = glob.glob(os.environ.get("CURATOR_JARS", "/usr/share/java") + "/curator-*[a-z].jar")
    return ":".join([f"/usr/share/java/{name}.jar" for name in names] + curator)


def curator(_):
    program = start([*JAVA, "-cp", class_path(), HERE / "Recipes.java", SERVER], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    return json.loads(program.stdout.readline())


def start_clickhouse(folder, number):
    config = folder / f"r{number}.xml"
    config.write_text(f"""<yandex>
      <logger><level>warning</level><log>{folder}/r{number}.log</log></logger>
      <listen_host>127.0.0.1</listen_host><http_port>{24010 + number}</http_port><tcp_port>{24020 + number}</tcp_port>
      <interserver_http_host>127.0.0.1</interserver_http_host><interserver_http_port>{24030 + number}</interserver_http_port>
      <path>{folder}/r{number}/</path><mark_cache_size>268435456</mark_cache_size><users_config>{config.name}</users_config>
      <profiles><default/></profiles><quotas><default/></quotas>
      <users><default><password/><networks><ip>127.0.0.1</ip></networks><profile>default</profile><quota>default</quota></default></users>
      <zookeeper><node><host>127.0.0.1</host><port>24000</port></node></zookeeper>
    </yandex>""")
    return start(["clickhouse-server", f"--config-file={config}"], cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def clickhouse(folder):
    """r1 is up to date. r2 does not fetch parts, so its queue grows. r3 is stopped, so it does not read the log."""
    def sql(number, query):
        return http(24010 + number, body=query)

    def status(number):
        columns = "log_max_index, log_pointer, queue_size, total_replicas, active_replicas"
        row = json.loads(sql(number, f"SELECT {columns} FROM system.replicas FORMAT JSONEachRow"))
        return {name: int(value) for name, value in row.items()}

    servers = {number: start_clickhouse(folder, number) for number in (1, 2, 3)}
    for number in servers:
        wait_for("ClickHouse", lambda: sql(number, "SELECT 1"))
        sql(number, "CREATE TABLE events (id UInt64) ENGINE = ReplicatedMergeTree('/clickhouse/tables/01/events', "
                    f"'r{number}') PARTITION BY id ORDER BY id")
    wait_for("three replicas", lambda: status(1)["active_replicas"] == 3)
    sql(1, "INSERT INTO events VALUES (0)")
    wait_for("replication", lambda: all(sql(number, "SELECT count() FROM events") == "1\n" for number in servers))
    reported = {"r3": status(3)}
    servers[3].terminate()
    servers[3].wait()
    sql(2, "SYSTEM STOP FETCHES")
    for row in range(1, 5):
        sql(1, f"INSERT INTO events VALUES ({row})")
    wait_for("the queues", lambda: [(status(n)["log_pointer"], status(n)["queue_size"]) for n in (1, 2)] == [(5, 0), (5, 4)])
    wait_for("r3's session to end", lambda: status(1)["active_replicas"] == 2)
    return {"r1": status(1), "r2": status(2), **reported}


def start_patroni(folder, number):
    account = {"username": "postgres", "password": "example"}
    config = folder / f"pg{number}.yml"
    config.write_text(json.dumps({
        "scope": "demo", "name": f"pg{number}", "zookeeper": {"hosts": [SERVER]}, "log": {"level": "ERROR"},
        "restapi": {"listen": f"127.0.0.1:{24040 + number}", "connect_address": f"127.0.0.1:{24040 + number}"},
        "bootstrap": {"dcs": {"loop_wait": 2, "synchronous_mode": True}, "initdb": ["no-sync"],
                      "pg_hba": ["host all all 127.0.0.1/32 trust", "host replication all 127.0.0.1/32 trust"]},
        "tags": {"nosync": number == 3},
        "postgresql": {"listen": f"127.0.0.1:{24050 + number}", "connect_address": f"127.0.0.1:{24050 + number}",
                       "data_dir": f"{folder}/pg{number}", "bin_dir": max(glob.glob("/usr/lib/postgresql/*/bin")),
                       "pgpass": f"{folder}/pgpass{number}", "basebackup": [{"checkpoint": "fast"}],
                       "parameters": {"unix_socket_directories": str(folder), "fsync": "off"},
                       "authentication": {"superuser": account, "replication": {**account, "username": "replicator"}}}}))
    # PostgreSQL refuses to run as root.
    start(["patroni", config], cwd=folder, user="postgres" if os.getuid() == 0 else None, stdout=subprocess.DEVNULL)


def patroni(folder):
    """pg1 is the leader and pg2 its synchronous standby. pg3 lags, because its WAL receiver is paused."""
    def members():
        return {member["name"]: member for member in json.loads(http(24041, "cluster"))["members"]}

    def sql(number, query):
        return subprocess.check_output(["psql", "-Atq", "-h", "127.0.0.1", "-p", str(24050 + number), "-U", "postgres", "-c", query])

    folder.chmod(0o777)
    for number in (1, 2, 3):
        start_patroni(folder, number)
        wait_for(f"pg{number}", lambda: members()[f"pg{number}"]["state"] == "running")
    wait_for("the standby", lambda: members()["pg2"]["role"] == "sync_standby")
    receiver = int(wait_for("streaming", lambda: sql(3, "SELECT pid FROM pg_stat_wal_receiver").strip()))
    os.kill(receiver, signal.SIGSTOP)
    cleanup.callback(os.kill, receiver, signal.SIGCONT)
    sql(1, "CREATE TABLE numbers WITH (autovacuum_enabled = false) AS SELECT generate_series(1, 50000)")
    time.sleep(20)  # Each member publishes its WAL position in its own loop.
    return members()


def znodes(client, path):
    data, stat = client.get(path)
    znode = {"path": path, "czxid": stat.czxid, "ctime": stat.ctime, "mtime": stat.mtime, "version": stat.version,
             "ephemeralOwner": stat.ephemeralOwner}
    try:
        znode["data"] = data and data.decode() or ""
    except UnicodeDecodeError:
        znode["dataBase64"] = base64.b64encode(data).decode()
    yield znode
    for name in sorted(client.get_children(path)):
        if name != "zookeeper":
            yield from znodes(client, path.rstrip("/") + "/" + name)


def main():
    application = {each.__name__: each for each in (curator, clickhouse, patroni)}[sys.argv[1]]
    with cleanup:
        folder = pathlib.Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        (folder / "zoo.cfg").write_text(f"dataDir={folder}/zookeeper\nclientPortAddress=127.0.0.1\nclientPort=24000\n"
                                        "tickTime=2000\nadmin.enableServer=false\n")
        start([*JAVA, "-cp", class_path(), "org.apache.zookeeper.server.ZooKeeperServerMain", folder / "zoo.cfg"])
        client = KazooClient(SERVER)
        client.start(timeout=120)
        cleanup.callback(client.stop)
        reported = json.dumps(application(folder))
        lines = ",\n".join(json.dumps(znode) for znode in znodes(client, "/"))
        (HERE / f"{sys.argv[1]}.json").write_text(f'{{"reported": {reported},\n"znodes": [\n{lines}\n]}}\n')


if __name__ == "__main__":
    main()
