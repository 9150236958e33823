import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/**
 * Kafka's admin client, producer and consumer. The argument is the list of brokers. Each reply is a JSON
 * object with either "result" or "error". See run() for the commands.
 */
public final class Clients {
    static final String TOPIC = "orders";

    final Map<String, Object> settings;
    final Admin admin;
    final AtomicInteger sent = new AtomicInteger();
    final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
    volatile boolean producing = false;
    Thread producer;

    Clients(String brokers) {
        settings =
            Map.of("bootstrap.servers", brokers, "request.timeout.ms", 120_000, "default.api.timeout.ms",
                   600_000, "delivery.timeout.ms", 600_000, "group.id", "billing");
        admin = Admin.create(settings);
    }

    static List<Integer> ids(List<Node> nodes) { return nodes.stream().map(Node::id).toList(); }

    Object create(String topic, int partitions, short replicas) throws Exception {
        return admin.createTopics(List.of(new NewTopic(topic, partitions, replicas)))
            .topicId(topic)
            .get()
            .toString();
    }

    Object describeCluster() throws Exception {
        DescribeClusterResult cluster = admin.describeCluster();
        Map<Integer, String> brokers = new TreeMap<>();
        for (Node broker : cluster.nodes().get())
            brokers.put(broker.id(), "PLAINTEXT://" + broker.host() + ":" + broker.port());

        Set<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
        Map<String, Object> topics = new TreeMap<>();
        for (TopicDescription topic : admin.describeTopics(names).allTopicNames().get().values()) {
            List<Object> partitions = new ArrayList<>();
            for (TopicPartitionInfo each : topic.partitions())
                partitions.add(Map.of("leader", each.leader() == null ? -1 : each.leader().id(), "replicas",
                                      ids(each.replicas()), "inSync", ids(each.isr())));
            topics.put(topic.name(), Map.of("id", topic.topicId().toString(), "partitions", partitions));
        }

        Node controller = cluster.controller().get();
        return Map.of("id", cluster.clusterId().get(), "controller",
                      controller == null ? -1 : controller.id(), "brokers", brokers, "topics", topics);
    }

    Object configure(String broker, String key, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, broker);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
        return value;
    }

    Object setting(String broker, String key) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, broker);
        return admin.describeConfigs(List.of(resource)).all().get().get(resource).get(key).value();
    }

    Object producerIds() throws Exception {
        TopicPartition first = new TopicPartition(TOPIC, 0);
        List<ProducerState> states =
            admin.describeProducers(List.of(first)).partitionResult(first).get().activeProducers();
        return states.stream().map(ProducerState::producerId).toList();
    }

    Object committed() throws Exception {
        return admin.listConsumerGroupOffsets("billing")
            .partitionsToOffsetAndMetadata()
            .get()
            .values()
            .stream()
            .mapToLong(position -> position.offset())
            .sum();
    }

    Object startProducing() {
        producing = true;
        producer = new Thread(this::produce);
        producer.start();
        return true;
    }

    void produce() {
        try (var client = new KafkaProducer<>(settings, new IntegerSerializer(), new IntegerSerializer())) {
            int partitions = client.partitionsFor(TOPIC).size();
            while (producing) {
                int number = sent.getAndIncrement();
                client.send(new ProducerRecord<>(TOPIC, number % partitions, null, number),
                            (position, error) -> {
                                if (error == null) acknowledged.add(number);
                            });
                Thread.sleep(100);
            }
        } catch (InterruptedException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    Object stopProducing() throws InterruptedException {
        producing = false;
        producer.join();
        return acknowledged.size();
    }

    // Reads the whole topic, and commits the position.
    Object consume() {
        Set<Integer> missing = new HashSet<>(acknowledged);
        List<Integer> messages = new ArrayList<>();
        try (var client =
                 new KafkaConsumer<>(settings, new IntegerDeserializer(), new IntegerDeserializer())) {
            List<TopicPartition> partitions = client.partitionsFor(TOPIC)
                                                  .stream()
                                                  .map(each -> new TopicPartition(TOPIC, each.partition()))
                                                  .toList();
            client.assign(partitions);
            client.seekToBeginning(partitions);

            Map<TopicPartition, Long> ends = client.endOffsets(partitions);
            while (partitions.stream().anyMatch(each -> client.position(each) < ends.get(each)))
                for (ConsumerRecord<Integer, Integer> message : client.poll(Duration.ofMillis(200)))
                    messages.add(message.value());
            client.commitSync();
        }

        messages.forEach(missing::remove);
        return Map.of("missing", missing, "duplicates", messages.size() - new HashSet<>(messages).size());
    }

    Object run(String[] words) throws Exception {
        return switch (words[0]) {
            case "create" -> create(words[1], Integer.parseInt(words[2]), Short.parseShort(words[3]));
            case "cluster" -> describeCluster();
            case "configure" -> configure(words[1], words[2], words[3]);
            case "setting" -> setting(words[1], words[2]);
            case "produce" -> startProducing();
            case "acknowledged" -> acknowledged.size();
            case "stop" -> stopProducing();
            case "consume" -> consume();
            case "committed" -> committed();
            case "producers" -> producerIds();
            default -> throw new IllegalArgumentException("Unknown command " + words[0]);
        };
    }

    public static void main(String[] arguments) throws Exception {
        Clients clients = new Clients(arguments[0]);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in));
        for (String command; (command = commands.readLine()) != null;) {
            Map<String, Object> reply = new HashMap<>();
            try {
                reply.put("result", clients.run(command.split(" ")));
            } catch (ExecutionException failure) {
                reply.put("error", failure.getCause().toString());
            }
            System.out.println("= " + new ObjectMapper().writeValueAsString(reply));
        }
        System.exit(0);
    }
}
