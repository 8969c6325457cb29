package billing;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@SpringBootApplication(proxyBeanMethods = false)
class Billing {
  @Autowired KafkaTemplate<String, String> template;

  public static void main(String[] args) {
    var application = new SpringApplicationBuilder(Billing.class);
    Settings.read("PRODUCER_SETTINGS", Map.of("acks", "all"))
        .forEach((name, value) -> application.properties("spring.kafka.producer.properties." + name + "=" + value));
    Settings.read("CONSUMER_SETTINGS", Map.of("auto.offset.reset", "earliest"))
        .forEach((name, value) -> application.properties("spring.kafka.consumer.properties." + name + "=" + value));
    application.properties("spring.kafka.bootstrap-servers=" + Settings.SERVERS).run(args);
  }

  @KafkaListener(topics = "orders", groupId = "billing", batch = "true")
  void bill(List<ConsumerRecord<String, String>> orders) throws Exception {
    var deliveries = orders.stream().map(order -> template.send("invoices", order.key(), order.value()));
    for (var delivery : deliveries.toList()) delivery.get();
  }

  /** The default handler skips the orders after ten attempts. */
  @Bean
  static DefaultErrorHandler errorHandler() {
    return new DefaultErrorHandler(new FixedBackOff(1_000, FixedBackOff.UNLIMITED_ATTEMPTS));
  }
}
