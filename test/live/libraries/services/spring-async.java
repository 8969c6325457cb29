package billing;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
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

  /** Spring acknowledges an order when its future completes. */
  @KafkaListener(topics = "orders", groupId = "billing")
  CompletableFuture<Void> bill(ConsumerRecord<String, String> order) {
    // Stands for a call to another service.
    var later = CompletableFuture.delayedExecutor(ThreadLocalRandom.current().nextLong(200, 2_000), TimeUnit.MILLISECONDS);
    return CompletableFuture.supplyAsync(order::value, later)
        .thenCompose(invoice -> template.send("invoices", order.key(), invoice))
        .thenAccept(delivery -> {});
  }

  /** The default handler skips the orders after ten attempts. */
  @Bean
  static DefaultErrorHandler errorHandler() {
    return new DefaultErrorHandler(new FixedBackOff(1_000, FixedBackOff.UNLIMITED_ATTEMPTS));
  }
}
