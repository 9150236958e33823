package io.vivarium.junit;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives each test a new ZooKeeper ensemble in memory, called a lab. Register it as a field:
 *
 * <pre>{@code @RegisterExtension static Vivarium zookeeper = Vivarium.servers(3);}</pre>
 *
 * <p>The lab exists from before the {@code BeforeEach} methods until after the {@code AfterEach} methods.
 * Most methods run the subcommand of {@code viv ensemble} with the same name. They block, and throw {@link
 * VivariumException} if it fails. If several tests use this object in parallel, each must call it on its own
 * thread.
 */
public final class Vivarium implements BeforeEachCallback, AfterEachCallback {
    // The command of "viv ensemble run". Its input ends when this JVM does, even after kill -9, and the lab
    // ends with it.
    private static final List<String> KEEPER =
        List.of("--", "/bin/sh", "-c", "printf '%s\\n' \"$VIV_LAB\"; read -r line; exit 0");
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(60);
    private static final int REPORTED_REQUESTS = 50;
    // Only "viv ensemble run" sets this variable, unlike VIV_LAB.
    private static final String OUTER_LAB = System.getenv("VIV_RUN_LAB");
    private static final AtomicReference<String> USER_OF_OUTER_LAB = new AtomicReference<>();

    private final Integer servers; // It is null if the project's file or the default applies.
    private final Map<Thread, String> directories = new ConcurrentHashMap<>();
    private final Map<Thread, Viv> hosts = new ConcurrentHashMap<>();

    private Vivarium(Integer servers) { this.servers = servers; }

    /** Uses the vivarium.yaml in or above the working directory. Without one, each lab has three servers. */
    public static Vivarium lab() { return new Vivarium(null); }

    /** Does the same, but overrides the number of voting servers. */
    public static Vivarium servers(int count) { return new Vivarium(count); }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (OUTER_LAB != null) {
            useOuterLab(context.getUniqueId());
            return;
        }

        List<String> words = new ArrayList<>(List.of("ensemble", "run", "--memory"));
        if (servers != null) words.addAll(List.of("--servers", servers.toString()));
        words.addAll(KEEPER);
        Viv host = Viv.start(words);

        String directory = host.readLine();
        if (directory.isEmpty()) throw new VivariumException("The lab did not start. " + host.finish());
        hosts.put(Thread.currentThread(), host);
        directories.put(Thread.currentThread(), directory);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (directories.containsKey(Thread.currentThread()))
            context.getExecutionException().ifPresent(this::addLastRequests);

        directories.remove(Thread.currentThread());
        Viv host = hosts.remove(Thread.currentThread());
        if (host != null) host.finish();
    }

    /** Returns the addresses of the servers. */
    public String connectString() { return parsedStatus().get("connectString").getAsString(); }

    /** Returns the latest requests and events of all clients, one on each line. */
    public String lastRequests(int count) { return command("trace", "--last", count); }

    /** Waits up to a minute until a leader or a standalone server serves clients, and returns its ID. */
    public int leader() {
        long start = System.nanoTime();
        while (System.nanoTime() - start < LEADER_TIMEOUT.toNanos() &&
               !Thread.currentThread().isInterrupted()) {
            JsonObject leader = null;
            for (JsonElement each : parsedStatus().getAsJsonArray("servers")) {
                JsonObject server = each.getAsJsonObject();
                boolean leads = server.get("serving").getAsBoolean() &&
                                List.of("LEADING", "STANDALONE").contains(server.get("state").getAsString());
                if (leads &&
                    (leader == null || server.get("epoch").getAsLong() > leader.get("epoch").getAsLong()))
                    leader = server;
            }
            if (leader != null) return leader.get("sid").getAsInt();
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
        throw new VivariumException("The lab has no leader.\n" + command("status"));
    }

    /** Crashes the leader, and returns its ID. */
    public int killLeader() {
        int leader = leader();
        kill(leader);
        return leader;
    }

    /** Crashes a server, which loses the data that it has not synced. */
    public void kill(int server) { command("kill", server); }

    /** Shuts down a server cleanly. */
    public void stop(int server) { command("stop", server); }

    /** Starts all stopped servers, and waits until they serve clients. */
    public void startAll() { command("start", "all", "--wait"); }

    /** Restarts a server, and waits until it serves clients. */
    public void restart(int server) { command("restart", server, "--wait"); }

    /** Freezes a server. Its connections stay open. */
    public void pause(int server) { command("pause", server); }

    /** Lets a paused server continue. */
    public void resume(int server) { command("resume", server); }

    /** Delays each sync of a server's transaction log. */
    public void slowDisk(int server, Duration delay) { command("slow-disk", server, delay.toMillis()); }

    /** Cuts all links between these servers and the others. */
    public void split(int... side) {
        List<Object> words = new ArrayList<>(List.of("split"));
        for (int server : side)
            words.add(server);
        command(words.toArray());
    }

    /** Blocks messages in one direction. */
    public void cut(int sender, int receiver) { command("cut", sender, receiver); }

    /** Reverses {@link #cut}. */
    public void heal(int sender, int receiver) { command("heal", sender, receiver); }

    /** Delays messages in one direction. */
    public void delayLink(int sender, int receiver, Duration delay) {
        command("delay-link", sender, receiver, delay.toMillis());
    }

    /** Expires a session, which deletes its ephemeral znodes. */
    public void expire(long session) { command("expire", sessionWord(session)); }

    /** Closes a session's connection. The client can reconnect. */
    public void disconnect(long session) { command("disconnect", sessionWord(session)); }

    /** Holds back a session's traffic. */
    public void stall(long session) { command("stall", sessionWord(session)); }

    /** Delays a session's responses and watch events. */
    public void delay(long session, Duration delay) {
        command("delay", sessionWord(session), delay.toMillis());
    }

    /** Commits the session's next successful write, and then closes its connection without a response. */
    public void loseReply(long session) { command("lose-reply", sessionWord(session)); }

    /** Ends the faults of all sessions, disks and links. It does not start or resume servers. */
    public void clearFaults() { command("clear-faults"); }

    /** Runs any subcommand of {@code viv ensemble} on the lab, and returns its output. */
    public String command(Object... words) {
        List<String> all = new ArrayList<>(List.of("ensemble"));
        for (Object word : words)
            all.add(word.toString());
        all.addAll(List.of("--lab", directory()));
        return Viv.start(all).finish();
    }

    /** Adds the requests as a suppressed exception, which IDEs and build tools print with the failure. */
    private void addLastRequests(Throwable failure) {
        VivariumException note;
        try {
            String requests = lastRequests(REPORTED_REQUESTS).stripTrailing();
            note = new VivariumException("Last ZooKeeper requests:\n" +
                                         (requests.isEmpty() ? "No client has connected." : requests));
        } catch (VivariumException error) {
            note = error;
        }
        note.setStackTrace(new StackTraceElement[0]);
        failure.addSuppressed(note);
    }

    /**
     * The lab of "viv ensemble run" may have the user's data, so it is never wiped, and only one test gets
     * it.
     */
    private void useOuterLab(String test) {
        if (!USER_OF_OUTER_LAB.updateAndGet(first -> first == null ? test : first).equals(test)) {
            throw new VivariumException(
                "viv ensemble run has one lab, but each test needs its own. Select one test, "
                + "or start the tests without viv ensemble run.");
        }
        directories.put(Thread.currentThread(), OUTER_LAB);

        int voters = 0;
        for (JsonElement server : parsedStatus().getAsJsonArray("servers")) {
            if (!server.getAsJsonObject().get("observer").getAsBoolean()) ++voters;
        }
        if (servers != null && servers != voters) {
            throw new VivariumException("This test needs a lab of another size. Add --servers " + servers +
                                        " to viv ensemble run.");
        }
    }

    private String directory() {
        String own = directories.get(Thread.currentThread());
        if (own != null) return own;

        List<String> all = List.copyOf(directories.values());
        if (all.size() == 1) return all.get(0);
        throw new VivariumException(
            all.isEmpty()
                ? "A lab exists only during a test. Add @RegisterExtension, and connect in @BeforeEach "
                      + "instead of @BeforeAll."
                : "Several tests are running in parallel. Call this method on the test's own thread.");
    }

    private JsonObject parsedStatus() {
        return JsonParser.parseString(command("status", "--json")).getAsJsonObject();
    }

    private static String sessionWord(long session) { return "0x" + Long.toHexString(session); }
}
