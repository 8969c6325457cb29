import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Counts the cost of a failover with Kafka's own client, from nothing but the logs and offsets of both clusters.
 * It tells records apart by their keys. Arguments: the addresses of both clusters, the topic, its copy, and the groups.
 */
public final class Witness {
  record Entry(int partition, long offset, String key) {}

  public static void main(String[] args) throws Exception {
    var groups = List.of(args).subList(4, args.length);
    var resumesAt = new HashMap<String, Map<Integer, Long>>();
    try (var standby = connect(args[1])) {
      // Offsets that were fetched before the group had a member are still those of MirrorMaker.
      for (var waiting = new HashSet<>(groups); !waiting.isEmpty(); Thread.sleep(500)) {
        for (var group : Set.copyOf(waiting)) {
          var offsets = fetchOffsets(standby, group);
          if (offsets.isEmpty()) continue;
          if (hasMembers(standby, group)) waiting.remove(group);
          else resumesAt.put(group, offsets);
        }
      }
    }
    // The test closes the input when the link to the primary cluster is back.
    System.in.readAllBytes();

    var original = read(args[0], args[2]);
    var copy = read(args[1], args[3]);
    var copied = copy.stream().map(Entry::key).collect(Collectors.toSet());
    System.out.println("lost " + original.stream().filter(each -> !copied.contains(each.key())).count());
    try (var primary = connect(args[0])) {
      for (var group : groups) {
        var committed = fetchOffsets(primary, group);
        var before = original.stream().filter(each -> each.offset() < committed.get(each.partition()))
            .map(Entry::key).collect(Collectors.toSet());
        var after = copy.stream().filter(each -> each.offset() >= resumesAt.get(group).get(each.partition()))
            .map(Entry::key).collect(Collectors.toSet());
        var reread = after.stream().filter(before::contains).count();
        var skipped = copied.stream().filter(key -> !before.contains(key) && !after.contains(key)).count();
        System.out.println(group + " " + reread + " " + skipped);
      }
    }
  }

  static Admin connect(String servers) {
    return Admin.create(Map.<String, Object>of("bootstrap.servers", servers));
  }

  static boolean hasMembers(Admin admin, String group) throws Exception {
    return !admin.describeConsumerGroups(List.of(group)).all().get().get(group).members().isEmpty();
  }

  static Map<Integer, Long> fetchOffsets(Admin admin, String group) throws Exception {
    Map<TopicPartition, OffsetAndMetadata> found = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
    return found.entrySet().stream().collect(Collectors.toMap(each -> each.getKey().partition(), each -> each.getValue().offset()));
  }

  /** Leaves out the aborted records, which have no key. */
  static Set<Entry> read(String servers, String topic) {
    var settings = Map.<String, Object>of("bootstrap.servers", servers, "isolation.level", "read_committed");
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      var partitions = consumer.partitionsFor(topic).stream().map(each -> new TopicPartition(topic, each.partition())).toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var ends = consumer.endOffsets(partitions);
      var entries = new HashSet<Entry>();
      while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        for (var each : consumer.poll(Duration.ofMillis(200))) {
          if (each.key() != null) entries.add(new Entry(each.partition(), each.offset(), each.key()));
        }
      }
      return entries;
    }
  }
}
