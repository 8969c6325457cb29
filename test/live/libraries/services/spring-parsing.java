package billing;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.json.BasicJsonParser;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** Its deserializer parses each order as JSON. */
@SpringBootApplication(proxyBeanMethods = false)
class Billing {
  @Autowired KafkaTemplate<String, String> template;

  record Order(String text, Map<String, Object> fields) {}

  public static class OrderDeserializer implements Deserializer<Order> {
    @Override
    public Order deserialize(String topic, byte[] bytes) {
      var text = new String(bytes, StandardCharsets.UTF_8);
      return new Order(text, new BasicJsonParser().parseMap(text));
    }
  }

  public static void main(String[] args) {
    var application = new SpringApplicationBuilder(Billing.class);
    var reading = Settings.read("CONSUMER_SETTINGS", Map.of(
        "auto.offset.reset", "earliest",
        "value.deserializer", OrderDeserializer.class.getName()));
    reading.forEach((name, value) -> application.properties("spring.kafka.consumer.properties." + name + "=" + value));
    application.properties("spring.kafka.bootstrap-servers=" + Settings.SERVERS).run(args);
  }

  @KafkaListener(topics = "orders", groupId = "billing")
  void bill(ConsumerRecord<String, Order> order) throws Exception {
    template.send("invoices", order.key(), order.value().text()).get();
  }
}
