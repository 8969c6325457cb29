package billing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Reads in a share group. Each poll acknowledges the orders of the previous one. */
class Billing {
  public static void main(String[] args) throws Exception {
    Map<String, Object> writing = Map.of("bootstrap.servers", Settings.SERVERS);
    Map<String, Object> reading = Map.of("bootstrap.servers", Settings.SERVERS, "group.id", "billing");
    var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer());
    var consumer = new KafkaShareConsumer<>(reading, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of("orders"));
    while (true) {
      var deliveries = new ArrayList<Future<?>>();
      for (var order : consumer.poll(Duration.ofMillis(500)))
        deliveries.add(producer.send(new ProducerRecord<>("invoices", order.key(), order.value())));
      for (var delivery : deliveries) delivery.get();
    }
  }
}
