import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Gives configurations to Kafka. Each line of questions.txt has a kind and its settings, separated by spaces. Each line of
 * answers.txt has "refused" and the reason, or "accepted" and the numeric settings that Kafka knows, with their values.
 */
public final class Configure {
  /** Closing a client takes as long as its backoff. */
  static final Executor closer = Executors.newCachedThreadPool();

  public static void main(String[] args) throws Exception {
    var folder = Path.of(args[0]);
    var answers = new ArrayList<String>();
    // Clients connect as soon as they exist, so they get a port of this program.
    try (var server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      new Thread(() -> closeConnections(server)).start();
      for (var line : Files.readAllLines(folder.resolve("questions.txt"))) {
        var words = line.split(" ");
        var settings = new Properties();
        for (var i = 1; i < words.length; i++) settings.put(words[i].split("=")[0], words[i].split("=")[1]);
        if (!words[0].equals("node")) settings.put("bootstrap.servers", "127.0.0.1:" + server.getLocalPort());
        try {
          answers.add("accepted " + format(configure(words[0], settings, folder)));
        } catch (RuntimeException error) {
          Throwable cause = error;
          while (cause.getCause() != null) cause = cause.getCause();
          answers.add("refused " + cause.toString().replace('\n', ' '));
        }
      }
    }
    Files.write(folder.resolve("answers.txt"), answers);
    System.exit(0);
  }

  /** A client cannot close while it waits for a response. */
  static void closeConnections(ServerSocket server) {
    try {
      while (true) server.accept().close();
    } catch (IOException closed) {
      // All questions are answered.
    }
  }

  /** Clients check some settings only in their constructors. */
  static Map<String, ?> configure(String kind, Properties settings, Path folder) {
    switch (kind) {
      case "node":
        return KafkaConfig.fromProps(settings, false).values();
      case "producer":
        settings.put("key.serializer", StringSerializer.class);
        settings.put("value.serializer", StringSerializer.class);
        var producer = new KafkaProducer<>(settings);
        closer.execute(() -> producer.close(Duration.ZERO));
        return new ProducerConfig(settings).values();
      case "consumer":
        settings.put("key.deserializer", StringDeserializer.class);
        settings.put("value.deserializer", StringDeserializer.class);
        var consumer = new KafkaConsumer<>(settings);
        closer.execute(() -> consumer.close(Duration.ZERO));
        return new ConsumerConfig(settings).values();
      default:
        settings.put("state.dir", folder.resolve("state").toString());
        return configureStreams(settings);
    }
  }

  static Map<String, ?> configureStreams(Properties settings) {
    var builder = new StreamsBuilder();
    builder.stream("orders").to("invoices");
    closer.execute(new KafkaStreams(builder.build(), settings)::close);
    var config = new StreamsConfig(settings);
    var producer = config.getProducerConfigs("billing");
    producer.put("key.serializer", StringSerializer.class);
    producer.put("value.serializer", StringSerializer.class);
    var consumer = config.getMainConsumerConfigs("billing", "billing", 1);
    consumer.put("key.deserializer", StringDeserializer.class);
    consumer.put("value.deserializer", StringDeserializer.class);
    var values = new HashMap<String, Object>(config.values());
    Map.<String, AbstractConfig>of("producer.", new ProducerConfig(producer), "consumer.", new ConsumerConfig(consumer))
        .forEach((prefix, client) -> client.values().forEach((name, value) -> values.put(prefix + name, value)));
    return values;
  }

  static String format(Map<String, ?> values) {
    return values.entrySet().stream()
        .filter(each -> each.getValue() instanceof Number || each.getValue() instanceof Boolean)
        .map(each -> each.getKey() + "=" + (each.getValue() instanceof Boolean flag ? (flag ? 1 : 0) : each.getValue()))
        .collect(Collectors.joining(" "));
  }
}
