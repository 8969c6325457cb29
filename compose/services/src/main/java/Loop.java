import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Copies a topic with a consumer and a producer: "plain" or "transactions". After an error it ends, and is started again. */
public final class Loop {
  private static volatile boolean isStopped = false;

  static void main(String[] args) throws Exception {
    var hasTransactions = args[0].equals("transactions");
    var reading = Settings.access();
    reading.put("group.id", Settings.GROUP);
    reading.put("auto.offset.reset", "earliest");
    reading.put("enable.auto.commit", "false");
    reading.put("isolation.level", "read_committed");
    reading.putAll(Settings.ofConsumer());
    // With the protocol of KIP-848, the broker decides the session timeout, and the consumer rejects this setting.
    var isClassic = reading.getProperty("group.protocol", "classic").equalsIgnoreCase("classic");
    if (isClassic) reading.putIfAbsent("session.timeout.ms", Settings.TIMEOUT_MS);
    var writing = Settings.access();
    if (hasTransactions) {
      writing.put("transactional.id", Settings.GROUP + "-" + Settings.INSTANCE);
      writing.put("transaction.timeout.ms", Settings.TIMEOUT_MS);
    }
    writing.putAll(Settings.ofProducer());
    var main = Thread.currentThread();
    main.setUncaughtExceptionHandler((_, error) -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(main)));

    var consumer = new KafkaConsumer<>(reading, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    var producer = new KafkaProducer<>(writing, new ByteArraySerializer(), new ByteArraySerializer());
    if (hasTransactions) producer.initTransactions();
    consumer.subscribe(List.of(Settings.INPUT), new CommitWhenRevoked(consumer, hasTransactions));
    while (!isStopped) {
      var records = consumer.poll(Duration.ofMillis(100));
      if (records.isEmpty()) continue;
      if (hasTransactions) producer.beginTransaction();
      var sent = new ArrayList<Future<?>>();
      for (var record : records) sent.add(producer.send(new ProducerRecord<>(Settings.OUTPUT, record.key(), record.value())));
      for (var each : sent) each.get();
      if (hasTransactions) {
        producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
        producer.commitTransaction();
      } else {
        commitIfPossible(consumer);
      }
    }
    consumer.close();
    producer.close();
  }

  /** With a cooperative assignor, poll() returns records during a rebalance, but a commit has to wait for its end. */
  private static void commitIfPossible(KafkaConsumer<?, ?> consumer) {
    try {
      consumer.commitSync();
    } catch (RebalanceInProgressException _) {
      System.err.println("the commit is postponed until the rebalance has ended");
    }
  }

  private record CommitWhenRevoked(KafkaConsumer<?, ?> consumer, boolean hasTransactions) implements ConsumerRebalanceListener {
    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
      if (!hasTransactions) commitIfPossible(consumer);
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {}
  }

  private static void stop(Thread main) {
    isStopped = true;
    try {
      main.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
