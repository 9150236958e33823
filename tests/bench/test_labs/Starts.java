import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import io.vivarium.junit.Vivarium;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.curator.test.TestingCluster;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs tests that each start three servers, and prints the seconds of each. Usage: Starts curator|vivarium
 * COUNT
 */
public final class Starts {
    // The extension only asks its context whether the test has failed.
    private static final ExtensionContext PASSED = (ExtensionContext)Proxy.newProxyInstance(
        Starts.class.getClassLoader(), new Class<?>[] {ExtensionContext.class},
        (proxy, method, arguments) -> Optional.empty());

    private Starts() {}

    private static void test(String connectString) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(connectString, 30_000, event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connected.countDown();
        });
        connected.await();
        // The property names a znode that the lab's seed must have created.
        client.create(System.getProperty("parent", "") + "/test", null, OPEN_ACL_UNSAFE,
                      CreateMode.PERSISTENT);
        client.close();
    }

    private static void withCurator() throws Exception {
        try (TestingCluster cluster = new TestingCluster(3)) {
            cluster.start();
            test(cluster.getConnectString());
        }
    }

    private static void withVivarium() throws Exception {
        Vivarium lab = Vivarium.servers(3);
        lab.beforeEach(PASSED);
        test(lab.connectString());
        lab.afterEach(PASSED);
    }

    public static void main(String[] arguments) throws Exception {
        for (int left = Integer.parseInt(arguments[1]); left > 0; --left) {
            long start = System.nanoTime();
            if (arguments[0].equals("curator"))
                withCurator();
            else
                withVivarium();
            System.out.println((System.nanoTime() - start) / 1e9);
        }
        System.exit(0);
    }
}
