// Runs Curator's and Apache's recipes for record.py. Prints one line of JSON with the clients that the
// libraries themselves report as holders, and then keeps the sessions open until standard input is closed.
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.leader.*;
import org.apache.curator.framework.recipes.locks.*;
import org.apache.curator.framework.recipes.queue.*;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.*;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.recipes.leader.LeaderElectionSupport;
import org.apache.zookeeper.recipes.lock.WriteLock;

public class Recipes {
    static final Map<String, CuratorFramework> clients = new TreeMap<>();
    static final Map<String, Set<String>> holders = new ConcurrentSkipListMap<>();

    interface Acquire {
        void run(CuratorFramework client, String path, String name) throws Exception;
    }

    static ZooKeeper zooKeeper(CuratorFramework client) throws Exception {
        return client.getZookeeperClient().getZooKeeper();
    }

    // Lets each named client contend in turn. A client counts as a holder once `acquire` has returned.
    static void contend(String path, String names, Acquire acquire) throws Exception {
        holders.putIfAbsent(path, new ConcurrentSkipListSet<>());
        for (String name : names.split(" ")) {
            CuratorFramework client = clients.get(name);
            client.createContainers(path);
            int before = zooKeeper(client).getAllChildrenNumber(path);
            new Thread(new FutureTask<>(() -> {
                acquire.run(client, path, name);
                return holders.get(path).add("0x" + Long.toHexString(zooKeeper(client).getSessionId()));
            })).start();
            while (zooKeeper(client).getAllChildrenNumber(path) == before)
                Thread.sleep(20);
            Thread.sleep(700);
        }
    }

    static void locks() throws Exception {
        Acquire read =
            (client, path, name) -> new InterProcessReadWriteLock(client, path).readLock().acquire();
        Acquire write =
            (client, path, name) -> new InterProcessReadWriteLock(client, path).writeLock().acquire();
        contend("/mutex", "c a d b", (client, path, name) -> new InterProcessMutex(client, path).acquire());
        contend("/readers", "a b", read);
        contend("/readers", "c", write);
        contend("/readers", "d", read);
        contend("/writer", "b", write);
        contend("/writer", "a c", read);
        contend("/semaphore", "a b c d",
                (client, path, name) -> new InterProcessSemaphoreV2(client, path, 2).acquire());
        contend("/latch", "d b a c", (client, path, name) -> {
            LeaderLatch latch = new LeaderLatch(client, path, "latch-" + name);
            latch.start();
            latch.await();
        });
        contend("/selector", "b a", (client, path, name) -> {
            CountDownLatch leads = new CountDownLatch(1);
            LeaderSelector selector = new LeaderSelector(client, path, new LeaderSelectorListenerAdapter() {
                public void takeLeadership(CuratorFramework ignored) throws Exception {
                    leads.countDown();
                    Thread.currentThread().join();
                }
            });
            selector.setId("selector-" + name);
            selector.start();
            leads.await();
        });
        contend("/apache-mutex", "c b", (client, path, name) -> {
            if (!new WriteLock(zooKeeper(client), path, null).lock()) Thread.currentThread().join();
        });
        contend("/apache-candidates", "d a", (client, path, name) -> {
            LeaderElectionSupport election = new LeaderElectionSupport();
            election.setZooKeeper(zooKeeper(client));
            election.setRootNodeName(path);
            election.setHostName("host-" + name);
            election.start();
            if (!election.getLeaderHostName().equals("host-" + name)) Thread.currentThread().join();
        });
    }

    static QueueBuilder<String> queueAt(String path) {
        return QueueBuilder
            .builder(clients.get("a"), null,
                     new QueueSerializer<String>() {
                         public byte[] serialize(String item) {
                             return item.getBytes();
                         }
                         public String deserialize(byte[] bytes) {
                             return new String(bytes);
                         }
                     },
                     path)
            .putInBackground(false);
    }

    // A consumer would receive the entries of each queue in the order first, second, third.
    static void queues() throws Exception {
        DistributedQueue<String> plain = queueAt("/plain").buildQueue();
        DistributedIdQueue<String> withIds = queueAt("/with-ids").buildIdQueue();
        DistributedPriorityQueue<String> priority = queueAt("/priority").buildPriorityQueue(0);
        DistributedDelayQueue<String> delayed = queueAt("/delayed").buildDelayQueue();
        plain.start();
        withIds.start();
        priority.start();
        delayed.start();
        int id = 9;
        for (String item : List.of("first", "second", "third")) {
            plain.put(item);
            withIds.put(item, "order" + id--);
            new SimpleDistributedQueue(clients.get("a"), "/simple").offer(item.getBytes());
        }
        priority.put("third", 20);
        priority.put("first", -5);
        priority.put("second", 3);
        delayed.put("second", 4102444802000L);
        delayed.put("third", 4102444803000L);
        delayed.put("first", 4102444801000L);
    }

    static void register(String name, ServiceInstanceBuilder<String> instance) throws Exception {
        ServiceDiscovery<String> discovery = ServiceDiscoveryBuilder.builder(String.class)
                                                 .client(clients.get(name))
                                                 .basePath("/services")
                                                 .build();
        discovery.start();
        discovery.registerService(instance.build());
    }

    static ServiceInstanceBuilder<String> instance(String service, String address) throws Exception {
        return ServiceInstance.<String>builder().name(service).address(address);
    }

    public static void main(String[] arguments) throws Exception {
        for (String name : List.of("a", "b", "c", "d")) {
            clients.put(name, CuratorFrameworkFactory.builder()
                                  .connectString(arguments[0])
                                  .retryPolicy(new RetryOneTime(100))
                                  .defaultData(("client-" + name).getBytes())
                                  .build());
            clients.get(name).start();
        }
        locks();
        queues();
        register("a", instance("orders", "192.0.2.1").port(8080).payload("zone=east"));
        register("b", instance("orders", "192.0.2.2").port(8080).payload("password=example"));
        register("c", instance("payments", "192.0.2.3").sslPort(8443).serviceType(ServiceType.PERMANENT));
        System.out.println(new ObjectMapper().writeValueAsString(holders));
        System.in.read();
        Runtime.getRuntime().halt(0);
    }
}
