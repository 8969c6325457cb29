package payments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes a ledger entry for each payment, exactly once. */
public class Ledger {
  private static volatile boolean isStopping;

  public static void main(String[] args) throws IOException, InterruptedException {
    var settings = readSettings();
    var stopped = new CompletableFuture<Void>();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      isStopping = true;
      stopped.join();
    }));
    try {
      while (!isStopping) {
        try {
          bookUntilStopped(settings);
        } catch (KafkaException error) {
          // A new producer ends the open transaction, and a new consumer resumes at the committed offsets.
          error.printStackTrace();
          Thread.sleep(500);
        }
      }
    } finally {
      stopped.complete(null);
    }
  }

  private static Properties readSettings() throws IOException {
    var settings = new Properties();
    try (var file = Files.newBufferedReader(Path.of("client.properties"))) {
      settings.load(file);
    }
    settings.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
    settings.put("group.id", "ledger");
    settings.put("enable.auto.commit", "false");
    // With the same ids, a restarted instance takes over without waiting for a session or a transaction to expire.
    var instance = "ledger-" + System.getenv().getOrDefault("KAFKA_CHAOS_INSTANCE", "1");
    settings.put("group.instance.id", instance);
    settings.put("transactional.id", instance);
    return settings;
  }

  private static void bookUntilStopped(Properties settings) {
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      consumer.subscribe(List.of("payments"));
      while (!isStopping) {
        var payments = consumer.poll(Duration.ofMillis(200));
        if (!payments.isEmpty()) book(payments, producer, consumer.groupMetadata());
      }
    }
  }

  private static void book(
      ConsumerRecords<String, String> payments, KafkaProducer<String, String> producer, ConsumerGroupMetadata group) {
    var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
    producer.beginTransaction();
    for (var payment : payments) {
      producer.send(new ProducerRecord<>("ledger-entries", payment.key(), "{\"booked\":" + payment.value() + "}"));
      offsets.put(new TopicPartition(payment.topic(), payment.partition()), new OffsetAndMetadata(payment.offset() + 1));
    }
    producer.sendOffsetsToTransaction(offsets, group);
    producer.commitTransaction();
  }
}
