package billing;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.EnableKafkaRetryTopic;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.retry.annotation.Backoff;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Spring Kafka 2.9 without Spring Boot. An order that fails waits in a retry topic for its second attempt. */
@Configuration(proxyBeanMethods = false)
@EnableKafkaRetryTopic
class Billing {
  public static void main(String[] args) {
    new AnnotationConfigApplicationContext(Billing.class, Listener.class).registerShutdownHook();
  }

  @Bean
  KafkaTemplate<String, String> template() {
    Map<String, Object> writing = Map.of("bootstrap.servers", Settings.SERVERS);
    return new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(writing, new StringSerializer(), new StringSerializer()));
  }

  @Bean
  ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
    var reading = Settings.read("CONSUMER_SETTINGS", Map.of(
        "bootstrap.servers", Settings.SERVERS,
        "auto.offset.reset", "earliest"));
    var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
    factory.setConsumerFactory(new DefaultKafkaConsumerFactory<>(reading, new StringDeserializer(), new StringDeserializer()));
    return factory;
  }

  /** Creates the retry topic. */
  @Bean
  KafkaAdmin admin() {
    return new KafkaAdmin(Map.of("bootstrap.servers", Settings.SERVERS));
  }

  /** Resumes a partition of the retry topic when its first order is due. */
  @Bean
  TaskScheduler scheduler() {
    return new ThreadPoolTaskScheduler();
  }
}

class Listener {
  private final KafkaTemplate<String, String> template;
  private final AtomicInteger firstAttempts = new AtomicInteger();

  Listener(KafkaTemplate<String, String> template) {
    this.template = template;
  }

  @RetryableTopic(attempts = "2", backoff = @Backoff(5_000), kafkaTemplate = "template", numPartitions = "3", replicationFactor = "1")
  @KafkaListener(topics = "orders", groupId = "billing")
  public void bill(ConsumerRecord<String, String> order) throws Exception {
    if (order.topic().equals("orders") && isPriceListBusy()) throw new IllegalStateException("the price list is busy");
    template.send("invoices", order.key(), order.value()).get();
  }

  private boolean isPriceListBusy() {
    return firstAttempts.incrementAndGet() % 20 == 0;
  }
}
