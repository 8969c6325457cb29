package billing;

import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;

/** Counts the orders of each customer. An invoice is that count, a space, and the order. */
class Billing {
  public static void main(String[] args) {
    var settings = Settings.read("CONSUMER_SETTINGS", Map.of(
        "bootstrap.servers", Settings.SERVERS,
        "application.id", "billing",
        "state.dir", "state-" + System.getenv("KAFKA_CHAOS_INSTANCE"),
        "default.key.serde", Serdes.StringSerde.class,
        "default.value.serde", Serdes.StringSerde.class,
        "commit.interval.ms", 1_000,
        // A cache would merge the invoices of a customer.
        "statestore.cache.max.bytes", 0));
    var builder = new StreamsBuilder();
    builder.<String, String>stream("orders")
        .groupByKey()
        .aggregate(() -> "0", (customer, order, last) -> (readCount(last) + 1) + " " + order)
        .toStream()
        .to("invoices");

    var streams = new KafkaStreams(builder.build(), new StreamsConfig(settings));
    Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
    streams.start();
  }

  private static int readCount(String invoice) {
    return Integer.parseInt(invoice.split(" ")[0]);
  }
}
