import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Scanner;
import org.apache.bookkeeper.client.BKException;
import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.client.BookKeeper.DigestType;
import org.apache.bookkeeper.client.BookKeeperAdmin;
import org.apache.bookkeeper.client.LedgerEntry;
import org.apache.bookkeeper.client.LedgerHandle;
import org.apache.bookkeeper.conf.ClientConfiguration;
import org.apache.bookkeeper.conf.ServerConfiguration;

/**
 * A BookKeeper client. The argument is the metadata service URI. Replies are JSON, and null if BookKeeper
 * reports a failure.
 */
public class Ledgers {
    private static final int ENTRIES = 10;
    private static final byte[] PASSWORD = {};

    private final String uri;
    private BookKeeper client;

    private Ledgers(String uri) { this.uri = uri; }

    public static void main(String[] arguments) throws Exception {
        Ledgers ledgers = new Ledgers(arguments[0]);
        Scanner commands = new Scanner(System.in);
        while (commands.hasNextLine()) {
            try {
                System.out.println("= " + ledgers.run(commands.nextLine().split(" ")));
            } catch (BKException failure) {
                failure.printStackTrace();
                System.out.println("= null");
            }
        }
    }

    private Object run(String[] command) throws Exception {
        if (command[0].equals("format")) {
            return BookKeeperAdmin.initNewCluster(new ServerConfiguration().setMetadataServiceUri(uri));
        }

        if (client == null) {
            ClientConfiguration settings =
                new ClientConfiguration().setZkTimeout(20_000).setAddEntryTimeout(60).setReadEntryTimeout(60);
            client = new BookKeeper(settings.setMetadataServiceUri(uri));
        }
        return switch (command[0]) {
            case "bookies" -> new BookKeeperAdmin(client).getAvailableBookies().size();
            case "list" -> list();
            case "write" -> write();
            case "recover" -> recover(Long.parseLong(command[1]));
            case "delete" -> delete(Long.parseLong(command[1]));
            default -> throw new IllegalArgumentException(command[0]);
        };
    }

    private List<Long> list() throws Exception {
        List<Long> ids = new ArrayList<>();
        new BookKeeperAdmin(client).listLedgers().forEach(ids::add);
        return ids;
    }

    /**
     * Writes a ledger, and returns its ID and the number of acknowledged entries. Every second ledger is
     * left open.
     */
    private List<Long> write() throws Exception {
        LedgerHandle ledger = client.createLedger(2, 2, DigestType.CRC32C, PASSWORD);
        long acknowledged = 0;
        try {
            for (; acknowledged < ENTRIES; acknowledged++) {
                ledger.addEntry(contents(ledger.getId(), acknowledged).getBytes(StandardCharsets.UTF_8));
            }
            if (ledger.getId() % 2 == 0) {
                ledger.close();
            }
        } catch (BKException failure) {
            failure.printStackTrace();
        }
        return List.of(ledger.getId(), acknowledged);
    }

    /**
     * Recovers a ledger if it is open, and returns the number of its entries that have the right contents.
     */
    private long recover(long id) throws Exception {
        LedgerHandle ledger = client.openLedger(id, DigestType.CRC32C, PASSWORD);
        long last = ledger.getLastAddConfirmed();
        List<LedgerEntry> entries = last < 0 ? List.of() : Collections.list(ledger.readEntries(0, last));
        ledger.close();

        return entries.stream()
            .filter(entry
                    -> new String(entry.getEntry(), StandardCharsets.UTF_8)
                           .equals(contents(id, entry.getEntryId())))
            .count();
    }

    private boolean delete(long id)throws Exception {
        client.deleteLedger(id);
        return true;
    }

    private static String contents(long ledger, long entry) {
        return "entry " + entry + " of ledger " + ledger;
    }
}
