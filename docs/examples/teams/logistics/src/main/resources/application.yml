spring:
  application:
    name: tracking
  kafka:
    bootstrap-servers: ${KAFKA_BOOTSTRAP_SERVERS:kafka1.logistics.example:9092}
    properties:
      request.timeout.ms: 10000
      socket.connection.setup.timeout.ms: 3000
    producer:
      acks: all
    consumer:
      group-id: tracking
      auto-offset-reset: earliest
      heartbeat-interval: 1s
      properties:
        # Avoids rebalances when the link of a depot is down for a moment.
        session.timeout.ms: 35000
    listener:
      type: batch
