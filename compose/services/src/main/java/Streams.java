import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** Copies a topic with Kafka Streams. The argument is its processing.guarantee. */
public final class Streams {
  static void main(String[] args) throws Exception {
    var settings = Settings.access();
    settings.put("application.id", Settings.GROUP);
    settings.put("processing.guarantee", args[0]);
    settings.put("session.timeout.ms", Settings.TIMEOUT_MS);
    // The default without transactions is 30 s, longer than most faults.
    if (args[0].equals("at_least_once")) settings.put("commit.interval.ms", "5000");
    Settings.ofConsumer().forEach((name, value) -> settings.put("main.consumer." + name, value));
    Settings.ofProducer().forEach((name, value) -> settings.put("producer." + name, value));
    var bytes = Serdes.ByteArray();
    var builder = new StreamsBuilder();
    builder.stream(Settings.INPUT, Consumed.with(bytes, bytes)).to(Settings.OUTPUT, Produced.with(bytes, bytes));
    var streams = new KafkaStreams(builder.build(), settings);
    streams.setStateListener((state, _) -> {
      if (state == KafkaStreams.State.ERROR) Runtime.getRuntime().halt(1);
    });
    Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
    streams.start();
  }
}
