import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vivarium.junit.Vivarium;
import io.vivarium.junit.VivariumException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tests that junit_test.py selects. They run in a project whose seed is /app. */
class ExtensionTest {
    @RegisterExtension static Vivarium zookeeper = Vivarium.lab();

    private static void assertPrints(String command, String text) {
        String output = zookeeper.command(command, "--json");
        assertTrue(output.contains(text), output);
    }

    @RepeatedTest(4)
    void isClean() throws Exception {
        ZooKeeper client = new ZooKeeper(zookeeper.connectString(), 30_000, event -> {});
        assertNotNull(client.exists("/app", false));
        client.create("/first", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.close();
    }

    @Test
    void fails() throws Exception {
        ZooKeeper client = new ZooKeeper(zookeeper.connectString(), 30_000, event -> {});
        assertNotNull(client.exists("/missing", true));
    }

    @Test
    void injectsFaults() throws Exception {
        ZooKeeper client = new ZooKeeper(zookeeper.connectString(), 30_000, event -> {});
        client.exists("/", false);
        zookeeper.delay(client.getSessionId(), Duration.ofMillis(7));
        zookeeper.stall(client.getSessionId());
        zookeeper.slowDisk(1, Duration.ofMillis(5));
        zookeeper.delayLink(1, 2, Duration.ofMillis(6));
        assertPrints("faults", "\"latencyMs\":7");
        assertPrints("faults", "\"stalled\":true");
        assertPrints("faults", "{\"server\":1,\"delayMs\":5}");
        assertPrints("faults", "{\"from\":1,\"to\":2,\"delayMs\":6}");
        zookeeper.clearFaults();
        zookeeper.disconnect(client.getSessionId());
        client.close();

        zookeeper.cut(2, 3);
        assertPrints("faults", "\"cutLinks\":[{\"from\":2,\"to\":3}]");
        zookeeper.heal(2, 3);
        assertPrints("faults", "\"cutLinks\":[]");
        zookeeper.split(1);
        assertPrints("faults", "[2,3]");
        zookeeper.clearFaults();

        zookeeper.pause(1);
        zookeeper.kill(2);
        zookeeper.stop(3);
        assertTrue(zookeeper.command("status").matches("(?s).*PAUSED.*CRASHED.*STOPPED.*"));
        zookeeper.resume(1);
        zookeeper.startAll();
        zookeeper.restart(1);
        assertFalse(zookeeper.command("status").matches("(?s).*(PAUSED|CRASHED|STOPPED).*"));
        assertTrue(assertThrows(VivariumException.class, () -> zookeeper.kill(9)).getMessage().contains("9"));
        assertEquals(zookeeper.connectString(),
                     CompletableFuture.supplyAsync(zookeeper::connectString).get());
    }

    @Test
    void usesTheOuterLab() {
        assertEquals(System.getenv("ZOOKEEPER_CONNECT"), zookeeper.connectString());
    }

    @Test
    void waits() throws Exception {
        System.out.println("LAB " + zookeeper.connectString());
        System.in.read();
    }
}
