# Another team's consumer of the topic "payments". It prints every value, also of aborted transactions.
services:
  audit:
    image: ${KAFKA_IMAGE}
    networks: [shop]
    entrypoint: [java, "-Xmx64m", "-cp", "/opt/kafka/libs/*"]
    command: >-
      org.apache.kafka.tools.consumer.ConsoleConsumer --bootstrap-server kafka1:19092,kafka2:19092,kafka3:19092
      --topic payments --group audit --from-beginning --consumer-property allow.auto.create.topics=false
