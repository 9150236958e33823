import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.helix.HelixManager;
import org.apache.helix.HelixManagerFactory;
import org.apache.helix.InstanceType;
import org.apache.helix.NotificationContext;
import org.apache.helix.model.Message;
import org.apache.helix.participant.statemachine.StateModel;
import org.apache.helix.participant.statemachine.StateModelFactory;
import org.apache.helix.participant.statemachine.StateModelInfo;
import org.apache.helix.participant.statemachine.Transition;

/**
 * A member of the cluster. The arguments are the connect string, its name, and its type: CONTROLLER or
 * PARTICIPANT.
 */
public class Member {
    public static void main(String[] arguments) throws Exception {
        String name = arguments[1];
        InstanceType type = InstanceType.valueOf(arguments[2]);
        HelixManager manager = HelixManagerFactory.getZKHelixManager(Admin.CLUSTER, name, type, arguments[0]);
        if (type == InstanceType.PARTICIPANT) {
            manager.getStateMachineEngine().registerStateModelFactory(
                Admin.MODEL, new StateModelFactory<Shard>() {
                    @Override
                    public Shard createNewStateModel(String resource, String shard) {
                        return new Shard(shard, name);
                    }
                });
        }

        manager.connect();
        Runtime.getRuntime().addShutdownHook(new Thread(manager::disconnect));
        Thread.currentThread().join();
    }

    /**
     * A replica of a shard. It appends "SHARD WORKER STATE" to the file transitions.txt, which all workers
     * share.
     */
    @StateModelInfo(initialState = "OFFLINE", states = {"LEADER", "STANDBY"})
    public static class Shard extends StateModel {
        private final String shard;
        private final String worker;

        Shard(String shard, String worker) {
            this.shard = shard;
            this.worker = worker;
        }

        @Transition(from = "*", to = "*")
        public void change(Message message, NotificationContext context) {
            record(message.getToState());
        }

        @Override
        public void reset() {
            record("OFFLINE");
        }

        private void record(String state) {
            try {
                Files.writeString(Path.of("transitions.txt"), shard + " " + worker + " " + state + "\n",
                                  StandardOpenOption.APPEND);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
