package example;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.annotation.Profile;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Spring Kafka as a client of kafka-chaos. See docs/guides/clients.md. */
class ClientProgram {
  @Component
  @Profile("produce")
  record Produce(KafkaTemplate<String, String> template, @Value("${KAFKA_TOPIC}") String topic) implements CommandLineRunner {
    record Input(int partition, String value) {}

    @Override
    public void run(String... args) {
      template.partitionsFor(topic);
      report(Map.of("name", "startup_complete"));
      var lines = new BufferedReader(new InputStreamReader(System.in)).lines();
      lines.map(line -> JsonMapper.shared().readValue(line, Input.class)).forEach(this::send);
      System.exit(0);
    }

    private void send(Input input) {
      try {
        template.send(topic, input.partition(), null, input.value()).whenComplete((result, error) -> {
          if (error == null) reportSuccess(input.value(), result.getRecordMetadata());
          else reportFailure(input.value(), error);
        });
      } catch (KafkaException error) {
        reportFailure(input.value(), error);
      }
    }

    private static void reportSuccess(String value, RecordMetadata written) {
      report(Map.of("name", "producer_send_success", "value", value, "partition", written.partition(), "offset", written.offset()));
    }

    private static void reportFailure(String value, Throwable error) {
      var cause = NestedExceptionUtils.getMostSpecificCause(error);
      report(Map.of("name", "producer_send_error", "value", value, "exception", cause.getClass().getName(), "message", "" + cause.getMessage()));
    }
  }

  @Component
  @Profile("consume")
  static class Consume implements CommandLineRunner {
    @KafkaListener(topics = "${KAFKA_TOPIC}", groupId = "${KAFKA_GROUP_ID}")
    void deliver(ConsumerRecord<String, String> record) {
      report(Map.of("name", "record_data", "value", record.value(), "partition", record.partition(), "offset", record.offset()));
    }

    @Override
    public void run(String... args) throws IOException {
      report(Map.of("name", "startup_complete"));
      System.in.transferTo(OutputStream.nullOutputStream());
      System.exit(0);
    }
  }

  private static void report(Map<String, Object> event) {
    System.out.println(JsonMapper.shared().writeValueAsString(event));
  }
}
