package billing;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.AcknowledgingMessageListener;
import org.springframework.kafka.listener.CommonLoggingErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.support.Acknowledgment;

class Billing implements AcknowledgingMessageListener<String, String> {
  private final ObjectMapper json = new ObjectMapper();
  private final Producer<String, String> producer = new KafkaProducer<>(
      Map.of("bootstrap.servers", Settings.SERVERS), new StringSerializer(), new StringSerializer());

  public static void main(String[] args) {
    var properties = new ContainerProperties("orders");
    properties.setGroupId("billing");
    properties.setMessageListener(new Billing());
    properties.setAckMode(ContainerProperties.AckMode.MANUAL);
    // The invoices go to several partitions, so their acknowledgements come in any order.
    properties.setAsyncAcks(true);
    // The container pauses its consumer until a whole batch is acknowledged, and resumes it between two polls.
    properties.setPollTimeout(200);

    var reading = Map.<String, Object>of("bootstrap.servers", Settings.SERVERS, "auto.offset.reset", "earliest");
    var consumers = new DefaultKafkaConsumerFactory<>(reading, new StringDeserializer(), new StringDeserializer());
    var container = new KafkaMessageListenerContainer<>(consumers, properties);
    // Logs an invalid order, and acknowledges it.
    container.setCommonErrorHandler(new CommonLoggingErrorHandler());
    Runtime.getRuntime().addShutdownHook(new Thread(container::stop));
    container.start();
  }

  @Override
  public void onMessage(ConsumerRecord<String, String> order, Acknowledgment acknowledgment) {
    producer.send(new ProducerRecord<>("invoices", order.key(), bill(order.value())), (delivery, error) -> {
      if (error != null) Runtime.getRuntime().halt(1);
      acknowledgment.acknowledge();
    });
  }

  private String bill(String order) {
    try {
      return json.readTree(order).toString();
    } catch (JsonProcessingException error) {
      throw new UncheckedIOException(error);
    }
  }
}
