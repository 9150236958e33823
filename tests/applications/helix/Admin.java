import java.util.List;
import java.util.Scanner;
import org.apache.helix.HelixAdmin;
import org.apache.helix.manager.zk.ZKHelixAdmin;
import org.apache.helix.model.BuiltInStateModelDefinitions;
import org.apache.helix.model.ExternalView;
import org.apache.helix.model.InstanceConfig;

/** Administers a Helix cluster. The argument is the connect string. */
public class Admin {
    static final String CLUSTER = "shop";
    static final String MODEL = "LeaderStandby";
    private static final String RESOURCE = "orders";

    public static void main(String[] arguments) {
        HelixAdmin admin = new ZKHelixAdmin.Builder().setZkAddress(arguments[0]).build();
        Scanner commands = new Scanner(System.in);
        while (commands.hasNextLine()) {
            List<String> command = List.of(commands.nextLine().split(" "));
            if (command.get(0).equals("create")) {
                create(admin, Integer.parseInt(command.get(1)), command.subList(2, command.size()));
                System.out.println("= created");
            } else {
                System.out.println("= " + leaders(admin));
            }
        }
    }

    private static void create(HelixAdmin admin, int shards, List<String> workers) {
        admin.addCluster(CLUSTER);
        admin.addStateModelDef(CLUSTER, MODEL,
                               BuiltInStateModelDefinitions.LeaderStandby.getStateModelDefinition());
        workers.forEach(worker -> admin.addInstance(CLUSTER, new InstanceConfig(worker)));
        admin.addResource(CLUSTER, RESOURCE, shards, MODEL, "FULL_AUTO");
        admin.rebalance(CLUSTER, RESOURCE, 2);
    }

    /** Returns SHARD=WORKER for each leader in the external view. */
    private static String leaders(HelixAdmin admin) {
        StringBuilder leaders = new StringBuilder();
        ExternalView view = admin.getResourceExternalView(CLUSTER, RESOURCE);
        if (view != null) {
            view.getRecord().getMapFields().forEach((shard, states) -> states.forEach((worker, state) -> {
                if (state.equals("LEADER")) {
                    leaders.append(shard + "=" + worker + " ");
                }
            }));
        }
        return leaders.toString();
    }
}
