import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A Java producer gets every message acknowledged, in order, although the leader dies. */
class LeaderDiesTest {
  static JsonNode cluster;

  static JsonNode chaos(String... arguments) throws Exception {
    var command = Stream.of(List.of("npx", "kafka-chaos"), List.of(arguments), List.of("--json"));
    var process = new ProcessBuilder(command.flatMap(List::stream).toList())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
    var result = new ObjectMapper().readTree(process.getInputStream());
    assertEquals(0, process.waitFor());
    return result;
  }

  @BeforeAll
  static void boot() throws Exception {
    cluster = chaos("up");
  }

  @AfterAll
  static void remove() throws Exception {
    if (cluster != null) chaos("down", cluster.get("cluster").asString());
  }

  @Test
  void acknowledgesMessagesAlthoughTheLeaderDies() throws Exception {
    var id = cluster.get("cluster").asString();
    var servers = cluster.get("bootstrapServers").valueStream().map(JsonNode::asString).toList();
    Map<String, Object> config = Map.of("bootstrap.servers", servers);
    try (var admin = Admin.create(config);
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      admin.createTopics(List.of(new NewTopic("orders", 1, (short) 3))).all().get();
      assertEquals(0, producer.send(new ProducerRecord<>("orders", "before")).get().offset());
      chaos("inject", "kill", "leaderOf=orders/0", "--cluster", id);
      assertEquals(1, producer.send(new ProducerRecord<>("orders", "during")).get().offset());
      chaos("heal", "--cluster", id);
      assertEquals(2, producer.send(new ProducerRecord<>("orders", "after")).get().offset());
    }
  }
}
