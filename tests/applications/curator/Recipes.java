import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.zookeeper.KeeperException;

/**
 * Three Curator clients share a lock, a leader latch, a cached configuration and a service. The holder of the
 * lock changes the configuration. The argument is the connect string.
 *
 * Each command returns the status as JSON. After "pause", the next holder keeps the lock until "resume".
 */
public final class Recipes {
    static final List<String> violations = new CopyOnWriteArrayList<>();
    static final List<Integer> tickets = new CopyOnWriteArrayList<>(); // The holders' sequence numbers.
    static final AtomicReference<String> holder = new AtomicReference<>();
    static final AtomicInteger leaders = new AtomicInteger();
    static volatile boolean pauseRequested = true;
    static volatile boolean paused = false;

    static final class Lock extends InterProcessMutex {
        final String owner;

        Lock(CuratorFramework client, String owner) {
            super(client, "/shop/lock");
            this.owner = owner;
        }

        @Override
        protected byte[] getLockNodeBytes() {
            return owner.getBytes(StandardCharsets.UTF_8);
        }

        int ticket() { return Integer.parseInt(getLockPath().substring(getLockPath().length() - 10)); }
    }

    static final class Member implements LeaderLatchListener {
        final String name;
        final CuratorFramework client;
        final LeaderLatch latch;
        final CuratorCache configuration;
        final ServiceCache<String> instances;

        Member(String address, String name, int port) throws Exception {
            this.name = name;
            client = CuratorFrameworkFactory.newClient(address, 20_000, 20_000, new RetryForever(100));
            client.start();
            // The recipes would create containers, whose sequence numbers start again once they are empty.
            for (String path : List.of("/shop/lock", "/shop/leader", "/shop/config"))
                client.create().orSetData().creatingParentsIfNeeded().forPath(path, new byte[0]);

            latch = new LeaderLatch(client, "/shop/leader", name);
            configuration = CuratorCache.build(client, "/shop/config");

            ServiceInstance<String> instance = ServiceInstance.<String>builder()
                                                   .name("orders")
                                                   .id(name)
                                                   .address("127.0.0.1")
                                                   .port(port)
                                                   .payload("zone-" + name)
                                                   .build();
            ServiceDiscovery<String> discovery = ServiceDiscoveryBuilder.builder(String.class)
                                                     .client(client)
                                                     .basePath("/shop/services")
                                                     .thisInstance(instance)
                                                     .build();
            discovery.start();
            instances = discovery.serviceCacheBuilder().name("orders").build();
        }

        void start() throws Exception {
            latch.addListener(this);
            latch.start();
            configuration.start();
            instances.start();
            new Thread(this::contend).start();
        }

        @Override
        public void isLeader() {
            if (leaders.incrementAndGet() > 1) violations.add(name + " became a second leader");
        }

        @Override
        public void notLeader() {
            leaders.decrementAndGet();
        }

        // The wait has no timeout, so a lost notification stops the job.
        void contend() {
            Lock lock = new Lock(client, name);
            while (true) {
                try {
                    lock.acquire();
                    int ticket = lock.ticket();
                    try {
                        hold(ticket);
                        changeConfiguration(ticket);
                    } finally {
                        lock.release();
                    }
                } catch (KeeperException.NoNodeException expired) {
                    System.err.println(name + " lost its place in the queue: " + expired);
                } catch (Exception failure) {
                    violations.add(name + " failed: " + failure);
                    return;
                }
            }
        }

        // It sends no request, because a request could wait until the session and its lock have expired.
        void hold(int ticket) throws InterruptedException {
            String previous = holder.getAndSet(name);
            if (previous != null) violations.add(name + " and " + previous + " both held the lock");
            tickets.add(ticket);

            do {
                paused = pauseRequested;
                Thread.sleep(20);
            } while (paused);
            holder.set(null);
        }

        void changeConfiguration(int ticket) throws Exception {
            byte[] value = Integer.toString(ticket).getBytes(StandardCharsets.UTF_8);
            client.create().orSetData().forPath("/shop/config/key" + ticket % 7, value);
            if (ticket % 3 == 0) client.delete().quietly().forPath("/shop/config/key" + (ticket + 2) % 7);
        }

        Map<String, Object> status() throws Exception {
            Map<String, String> cached = new TreeMap<>();
            configuration.stream()
                .filter(znode -> !znode.getPath().equals("/shop/config"))
                .forEach(znode
                         -> cached.put(znode.getPath(), new String(znode.getData(), StandardCharsets.UTF_8)));

            Map<String, String> addresses = new TreeMap<>();
            for (ServiceInstance<String> instance : instances.getInstances())
                addresses.put(instance.getId(), instance.getAddress() + ":" + instance.getPort());

            long session = client.getZookeeperClient().getZooKeeper().getSessionId();
            return Map.of("session", "0x" + Long.toHexString(session), "leads", latch.hasLeadership(),
                          "configuration", cached, "instances", addresses);
        }
    }

    public static void main(String[] arguments) throws Exception {
        List<Member> members = new ArrayList<>();
        for (String name : List.of("ann", "bob", "eve"))
            members.add(new Member(arguments[0], name, 8080 + members.size()));
        for (Member member : members)
            member.start();

        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in));
        for (String command; (command = commands.readLine()) != null;) {
            if (!command.equals("status")) pauseRequested = command.equals("pause");

            Map<String, Object> statuses = new TreeMap<>();
            for (Member member : members)
                statuses.put(member.name, member.status());
            Map<String, Object> status =
                Map.of("members", statuses, "holder", paused ? String.valueOf(holder.get()) : "", "tickets",
                       tickets, "violations", violations);
            System.out.println("= " + new ObjectMapper().writeValueAsString(status));
        }
        System.exit(0);
    }
}
