package billing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import reactor.core.publisher.Mono;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;
import reactor.kafka.receiver.ReceiverRecord;
import reactor.kafka.sender.KafkaSender;
import reactor.kafka.sender.SenderOptions;

/** Handles orders in parallel. reactor-kafka defers each commit until all earlier orders are acknowledged. */
class Billing {
  /** A deployment restarts the first instance, so the others must have orders in flight at a rebalance. */
  private static final boolean IS_SLOW = !"1".equals(System.getenv("KAFKA_CHAOS_INSTANCE"));

  private static final KafkaSender<String, String> SENDER = KafkaSender.create(SenderOptions.create(Map.of(
      "bootstrap.servers", Settings.SERVERS,
      "key.serializer", StringSerializer.class,
      "value.serializer", StringSerializer.class)));

  public static void main(String[] args) throws Exception {
    var reading = Settings.read("CONSUMER_SETTINGS", Map.of(
        "bootstrap.servers", Settings.SERVERS,
        "group.id", "billing",
        "auto.offset.reset", "earliest",
        "key.deserializer", StringDeserializer.class,
        "value.deserializer", StringDeserializer.class));
    var options = ReceiverOptions.<String, String>create(reading)
        // No run reaches this limit, at which the consumer would pause.
        .maxDeferredCommits(10_000)
        .commitInterval(Duration.ofSeconds(1))
        .subscription(List.of("orders"));
    var subscription = KafkaReceiver.create(options).receive().flatMap(Billing::bill).subscribe(null, error -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      subscription.dispose();
      // The consumer commits and closes on another thread, and does not report when it has finished.
      LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
    }));
    Thread.currentThread().join();
  }

  private static Mono<Void> bill(ReceiverRecord<String, String> order) {
    // Stands for a call to another service.
    var call = Mono.delay(Duration.ofMillis(IS_SLOW ? ThreadLocalRandom.current().nextLong(500, 1_500) : 0));
    var invoice = new ProducerRecord<>("invoices", order.key(), order.value());
    return call.then(SENDER.createOutbound().send(Mono.just(invoice)).then())
        .doOnSuccess(nothing -> order.receiverOffset().acknowledge());
  }
}
