package logistics;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** Writes a tracking event for each scan of a parcel, at least once. */
@SpringBootApplication(proxyBeanMethods = false)
public class Tracking {
  private final KafkaTemplate<String, String> kafka;

  Tracking(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  public static void main(String[] args) {
    SpringApplication.run(Tracking.class, args);
  }

  /** Waits for every acknowledgement, because Spring commits the batch when this method returns. */
  @KafkaListener(topics = "parcel-scans")
  void track(List<ConsumerRecord<String, String>> scans) {
    var sends = scans.stream()
        .map(scan -> kafka.send("tracking-events", scan.key(), "{\"scanned\":" + scan.value() + "}"))
        .toList();
    sends.forEach(CompletableFuture::join);
  }

  /** Spring's default handler would skip a batch that keeps failing. */
  @Bean
  static DefaultErrorHandler errorHandler() {
    return new DefaultErrorHandler(new FixedBackOff(500, FixedBackOff.UNLIMITED_ATTEMPTS));
  }
}
