package example;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;
import tools.jackson.databind.json.JsonMapper;

/** Rejects every tenth customer and all that is not JSON. Spring sends those orders to orders-dlt. */
@SpringBootApplication
public class Billing {
  private final KafkaTemplate<String, String> template;

  Billing(KafkaTemplate<String, String> template) {
    this.template = template;
  }

  @KafkaListener(topics = "orders")
  void writeInvoice(ConsumerRecord<String, String> order) {
    int customer = JsonMapper.shared().readTree(order.value()).get("customer").asInt();
    if (customer % 10 == 0) throw new IllegalArgumentException("unknown customer " + customer);
    template.send("invoices", order.key(), order.value()).join();
  }

  @Bean
  static DefaultErrorHandler sendToDeadLetters(KafkaTemplate<String, String> template) {
    var handler = new DefaultErrorHandler(new DeadLetterPublishingRecoverer(template), new FixedBackOff(0, 0));
    handler.setSeekAfterError(false);
    return handler;
  }

  public static void main(String[] args) {
    SpringApplication.run(Billing.class, args);
  }
}
