"""An ensemble of three servers for an application to run on, and the faults that every application must survive."""
import json
import subprocess

from kazoo.client import KazooClient

import maven
import peers
import proxy

# The offsets of the session ID in the two messages of a client's handshake.
REQUESTED_SESSION = slice(20, 28)
GRANTED_SESSION = slice(12, 20)
NEW_SESSION = bytes(8)


class Ensemble(peers.Ensemble):
    """Three servers of one kind, "vivarium" or "apache". The timeouts between them allow for a busy machine.

    An application connects to `address`, which leads through proxies so that one session can be cut off. `connect_string()`
    leads directly to the servers."""

    def __init__(self, kind, extra=""):
        super().__init__([kind] * 3, tick_ms=1000, init_limit=90, sync_limit=45, max_timeout_ms=120000, extra=extra)
        if kind == "apache":
            for server in self.servers:
                server.classpath = maven.zookeeper()

        self.blocked_sessions = ()
        self.proxies = [proxy.Proxy(server.client_port, asked=self.unless_blocked) for server in self.servers]
        self.address = ",".join(f"127.0.0.1:{each.port}" for each in self.proxies)

    def __exit__(self, *failure):
        for each in self.proxies:
            each.close()
        super().__exit__(*failure)

    def unless_blocked(self, pieces):
        """Forwards what a client sends, unless its handshake requests a blocked session."""
        handshake = next(pieces, b"")
        if handshake[REQUESTED_SESSION] not in self.blocked_sessions:
            yield handshake
            yield from pieces

    def read(self, function):
        """Returns `function(client)` for a new kazoo client that has caught up with the leader."""
        client = KazooClient(self.connect_string(), timeout=60)
        client.start(timeout=180)
        try:
            client.sync("/")
            return function(client)
        finally:
            client.stop()
            client.close()

    def shell(self, *command, statuses=(0,)):
        """Runs a command of `viv shell`, checks its exit status, and returns its output."""
        done = subprocess.run([peers.VIV, "shell", "-server", self.connect_string(), *map(str, command)],
                              capture_output=True, text=True, timeout=600)
        assert done.returncode in statuses, f"viv shell {command} exited with {done.returncode}: {done.stdout}{done.stderr}"
        return done.stdout

    def summary(self, path):
        """Returns Vivarium's summary of a znode."""
        return json.loads(self.shell("summary", path, "--json"))

    def kill_leader(self):
        """Kills the leader, waits for the other two servers to elect a new one, and starts the old one again."""
        leader = peers.wait_for("a leader", self.leader)
        leader.kill()
        self.wait_serving()

        leader.start()
        self.wait_serving()

    def restart(self, server):
        server.stop()
        server.start()
        self.wait_serving()

    def expire_owner_of(self, path):
        """Cuts off the session that owns an ephemeral znode until the servers have expired it. This takes its timeout."""
        owner = self.read(lambda client: client.exists(path)).ephemeralOwner
        assert owner, f"{path} is not ephemeral"
        session = owner.to_bytes(8, "big", signed=True)
        # A client that is cut off cannot start a new session either.
        self.blocked_sessions = (session, NEW_SESSION)

        for each in self.proxies:
            for index, (_, received) in enumerate(each.connections):
                if received[GRANTED_SESSION] == session:
                    proxy.hang_up(*each.sockets[2 * index:2 * index + 2])

        def has_expired(client):
            stat = client.exists(path)
            return stat is None or stat.ephemeralOwner != owner

        self.read(lambda client: peers.wait_for(f"the owner of {path} to expire", lambda: has_expired(client), 240))
        self.blocked_sessions = ()

    def apply_faults(self, ephemeral, check):
        """Kills the leader, restarts the servers in turn, and expires the session that owns the znode `ephemeral()`.

        `check(fault)` is called after each fault with its description. It should wait until the job has made progress."""
        self.kill_leader()
        check("killing the leader")

        for server in self.servers:
            self.restart(server)
            check(f"restarting server {server.sid}")

        self.expire_owner_of(ephemeral())
        check("expiring a session")

    def replace_with_vivarium(self, check):
        """Restarts each server in turn as a Vivarium server, on the same data. `check` is called as by `apply_faults`."""
        for server in self.servers:
            server.kind = "vivarium"
            self.restart(server)
            check(f"replacing server {server.sid}")
