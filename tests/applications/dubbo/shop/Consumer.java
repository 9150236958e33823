package shop;

import java.util.HashMap;
import java.util.Map;
import java.util.Scanner;
import java.util.Set;
import java.util.TreeSet;
import org.apache.dubbo.config.ApplicationConfig;
import org.apache.dubbo.config.ReferenceConfig;
import org.apache.dubbo.rpc.RpcException;
import org.apache.dubbo.rpc.cluster.ClusterInvoker;

/**
 * Calls Greeter. The arguments are the registry's address, and the kind of discovery: FORCE_INTERFACE or
 * FORCE_APPLICATION.
 *
 * Both commands reply with a list of ports. "known" lists the providers in Dubbo's directory, and "call"
 * those that respond.
 */
public class Consumer {
    private static final int CALLS = 12;

    public static void main(String[] arguments) {
        ReferenceConfig<Greeter> reference = new ReferenceConfig<>();
        reference.setInterface(Greeter.class);
        reference.setCheck(false);
        reference.setTimeout(30_000);
        reference.setLoadbalance("roundrobin");
        reference.setParameters(new HashMap<>(Map.of("migration.step", arguments[1])));
        Provider.configure(new ApplicationConfig("storefront"), arguments[0]).reference(reference).start();

        Scanner commands = new Scanner(System.in);
        while (commands.hasNextLine()) {
            System.out.println(
                "= " + (commands.nextLine().equals("known") ? known(reference) : call(reference.get())));
        }
    }

    @SuppressWarnings("deprecation") // Dubbo has no other accessor for the directory of a reference.
    private static Set<Integer> known(ReferenceConfig<Greeter> reference) {
        Set<Integer> ports = new TreeSet<>();
        ClusterInvoker<?> cluster = (ClusterInvoker<?>)reference.getInvoker();
        cluster.getDirectory().getAllInvokers().forEach(provider -> ports.add(provider.getUrl().getPort()));
        return ports;
    }

    private static Set<Integer> call(Greeter greeter) {
        Set<Integer> ports = new TreeSet<>();
        try {
            for (int count = 0; count < CALLS; count++) {
                ports.add(greeter.port());
            }
        } catch (RpcException failure) {
            System.err.println("A call failed: " + failure.getMessage());
            ports.clear();
        }
        return ports;
    }
}
