package billing;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.configuration.kafka.annotation.KafkaKey;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.runtime.Micronaut;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

@KafkaClient(acks = KafkaClient.Acknowledge.ALL)
interface Invoices {
  @Topic("invoices")
  void send(@KafkaKey String customer, String invoice);
}

@KafkaListener(groupId = "billing", offsetReset = OffsetReset.EARLIEST, offsetStrategy = OffsetStrategy.SYNC)
class Billing {
  private final ObjectMapper json = new ObjectMapper();
  private final Invoices invoices;

  Billing(Invoices invoices) {
    this.invoices = invoices;
  }

  public static void main(String[] args) {
    // Few large fetches cost the brokers less than many small ones.
    var reading = Map.<String, Object>of("fetch.min.bytes", "100000", "fetch.max.wait.ms", "2000");
    var properties = new HashMap<String, Object>(Map.of("kafka.bootstrap.servers", Settings.SERVERS));
    Settings.read("CONSUMER_SETTINGS", reading)
        .forEach((name, value) -> properties.put("kafka.consumers.billing." + name, value));
    Micronaut.build(args).properties(properties).start();
  }

  @Topic("orders")
  void bill(@KafkaKey String customer, String order) throws IOException {
    invoices.send(customer, json.readTree(order).toString());
  }
}
