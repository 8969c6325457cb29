package billing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

class Billing {
  private static volatile boolean isStopping;

  public static void main(String[] args) throws Exception {
    var writing = Settings.read("PRODUCER_SETTINGS", Map.of(
        "bootstrap.servers", Settings.SERVERS,
        "acks", "all"));
    var reading = Settings.read("CONSUMER_SETTINGS", Map.of(
        "bootstrap.servers", Settings.SERVERS,
        "group.id", "billing",
        "auto.offset.reset", "earliest",
        "enable.auto.commit", "false"));
    var closed = new CompletableFuture<Void>();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      isStopping = true;
      closed.join();
    }));

    try (var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer());
        var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      while (!isStopping) {
        var deliveries = new ArrayList<Future<?>>();
        for (var order : consumer.poll(Duration.ofMillis(500)))
          deliveries.add(producer.send(new ProducerRecord<>("invoices", order.key(), order.value())));
        for (var delivery : deliveries) delivery.get();
        try {
          if (!deliveries.isEmpty()) consumer.commitSync();
        } catch (CommitFailedException | RebalanceInProgressException | TimeoutException error) {
          System.err.println("cannot commit: " + error);
        }
      }
    } finally {
      closed.complete(null);
    }
  }
}
