import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Scanner;
import org.apache.hadoop.hbase.ClusterMetrics;
import org.apache.hadoop.hbase.HBaseConfiguration;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.Result;
import org.apache.hadoop.hbase.client.ResultScanner;
import org.apache.hadoop.hbase.client.Table;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;
import org.apache.hadoop.hbase.replication.ReplicationPeerConfig;
import org.apache.hadoop.hbase.util.Bytes;

/**
 * An HBase client, configured by the hbase-site.xml on its class path. Replies are JSON, and null if HBase
 * reports a failure.
 */
public class Rows {
    private static final TableName TABLE = TableName.valueOf("orders");
    private static final byte[] FAMILY = Bytes.toBytes("f");
    private static final byte[] COLUMN = Bytes.toBytes("number");

    public static void main(String[] arguments) throws IOException {
        try (Connection connection = ConnectionFactory.createConnection(HBaseConfiguration.create())) {
            Scanner commands = new Scanner(System.in);
            while (commands.hasNextLine()) {
                try (Admin admin = connection.getAdmin(); Table table = connection.getTable(TABLE)) {
                    System.out.println("= " + run(commands.nextLine().split(" "), admin, table));
                } catch (IOException failure) {
                    failure.printStackTrace();
                    System.out.println("= null");
                }
            }
        }
    }

    private static Object run(String[] command, Admin admin, Table table) throws IOException {
        return switch (command[0]) {
            case "create" -> create(admin);
            case "put" -> put(table, Integer.parseInt(command[1]));
            case "scan" -> scan(table);
            case "servers" ->
                admin.getClusterMetrics(EnumSet.of(ClusterMetrics.Option.SERVERS_NAME))
                    .getServersName()
                    .stream()
                    .map(server -> '"' + server.getServerName() + '"')
                    .toList();
            case "id" ->
                '"' + admin.getClusterMetrics(EnumSet.of(ClusterMetrics.Option.CLUSTER_ID)).getClusterId() +
                    '"';
            case "peer" -> addDisabledPeer(admin, command[1]);
            case "peers" ->
                admin.listReplicationPeers().stream().map(peer -> '"' + peer.getPeerId() + '"').toList();
            default -> throw new IllegalArgumentException(command[0]);
        };
    }

    private static boolean create(Admin admin) throws IOException {
        if (!admin.tableExists(TABLE)) {
            admin.createTable(TableDescriptorBuilder.newBuilder(TABLE)
                                  .setColumnFamily(ColumnFamilyDescriptorBuilder.of(FAMILY))
                                  .build());
        }
        return true;
    }

    private static boolean addDisabledPeer(Admin admin, String clusterKey) throws IOException {
        admin.addReplicationPeer("standby",
                                 ReplicationPeerConfig.newBuilder().setClusterKey(clusterKey).build(), false);
        return true;
    }

    private static boolean put(Table table, int number) throws IOException {
        table.put(new Put(Bytes.toBytes(number)).addColumn(FAMILY, COLUMN, Bytes.toBytes(number)));
        return true;
    }

    private static List<Integer> scan(Table table) throws IOException {
        List<Integer> numbers = new ArrayList<>();
        try (ResultScanner rows = table.getScanner(FAMILY)) {
            for (Result row = rows.next(); row != null; row = rows.next()) {
                numbers.add(Bytes.toInt(row.getValue(FAMILY, COLUMN)));
            }
        }
        return numbers;
    }
}
