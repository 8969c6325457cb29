import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** The client java-local: writes a record for each line of its input, in the format of docs/guides/clients.md. */
public final class LineProducer {
  private static final ObjectMapper JSON = new ObjectMapper();

  static void main() throws IOException {
    // Request timeouts are logged at this level.
    System.setProperty("org.slf4j.simpleLogger.log.org.apache.kafka.clients.NetworkClient", "info");
    var settings = Settings.access();
    settings.put("client.id", System.getenv("KAFKA_CLIENT_ID"));
    settings.put("acks", System.getenv("KAFKA_ACKS"));
    var idempotence = System.getenv("KAFKA_ENABLE_IDEMPOTENCE");
    if (idempotence != null) settings.put("enable.idempotence", idempotence);
    settings.putAll(Settings.read("KAFKA_SETTINGS"));

    var topic = System.getenv("KAFKA_TOPIC");
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.partitionsFor(topic);
      IO.println(JSON.createObjectNode().put("name", "startup_complete"));
      for (String line; (line = IO.readln()) != null; ) {
        var wanted = JSON.readTree(line);
        var value = wanted.get("value").asText();
        var record = new ProducerRecord<String, String>(topic, wanted.get("partition").asInt(), null, value);
        producer.send(record, (written, error) -> report(value, written, error));
      }
    }
  }

  private static void report(String value, RecordMetadata written, Exception error) {
    var line = JSON.createObjectNode().put("value", value);
    if (error == null) {
      line.put("name", "producer_send_success").put("offset", written.offset());
    } else {
      line.put("name", "producer_send_error").put("exception", error.getClass().getName()).put("message", error.getMessage());
    }
    IO.println(line);
  }
}
