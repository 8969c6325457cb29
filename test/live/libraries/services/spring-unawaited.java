package billing;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.handler.annotation.Header;

/** Its listener returns before Kafka has acknowledged the invoice. */
@SpringBootApplication(proxyBeanMethods = false)
class Billing {
  @Autowired KafkaTemplate<String, String> template;

  @KafkaListener(topics = "orders", groupId = "billing", properties = "auto.offset.reset=earliest")
  void bill(String order, @Header(KafkaHeaders.RECEIVED_KEY) String key) {
    template.send("invoices", key, order);
  }

  public static void main(String[] args) {
    SpringApplication.run(Billing.class, "--spring.kafka.bootstrap-servers=" + Settings.SERVERS);
  }
}
