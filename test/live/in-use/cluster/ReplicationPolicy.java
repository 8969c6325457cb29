import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Demands three replicas. Like many real policies, it does not expect the null that Kafka passes for explicit assignments. */
public class ReplicationPolicy implements CreateTopicPolicy {
  @Override
  public void validate(RequestMetadata request) {
    if (request.replicationFactor() < 3) throw new PolicyViolationException("a topic needs three replicas");
  }

  @Override
  public void configure(Map<String, ?> settings) {}

  @Override
  public void close() {}
}
