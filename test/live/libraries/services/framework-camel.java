package billing;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.kafka.KafkaConstants;
import org.apache.camel.main.Main;

class Billing extends RouteBuilder {
  private final ObjectMapper json = new ObjectMapper();
  private final Map<String, Integer> failures = new ConcurrentHashMap<>();

  public static void main(String[] args) throws Exception {
    var main = new Main();
    main.configure().addRoutesBuilder(new Billing());
    main.run();
  }

  @Override
  public void configure() {
    var brokers = "?brokers=" + Settings.SERVERS;
    // Without breakOnFirstError, Camel skips an order whose exchange has failed.
    from("kafka:orders" + brokers + "&groupId=billing&autoOffsetReset=earliest&breakOnFirstError=true")
        .process(this::validate)
        .to("kafka:invoices" + brokers + "&requestRequiredAcks=all");
  }

  /** Gives an order up at its third failure, so that it cannot block its partition. */
  private void validate(Exchange exchange) throws IOException {
    var order = exchange.getMessage();
    try {
      json.readTree(order.getBody(String.class));
    } catch (IOException error) {
      var place = order.getHeader(KafkaConstants.PARTITION) + "@" + order.getHeader(KafkaConstants.OFFSET);
      if (failures.merge(place, 1, Integer::sum) < 3) throw error;
      log.warn("giving up the order {}", place);
      exchange.setRouteStop(true);
    }
  }
}
