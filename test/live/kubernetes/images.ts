/** The images that every node has. No test pulls an image. */

/** Our Kafka image with tini and bash. */
export const kafkaImage = 'kafka-chaos-test/kafka:4.4.0';
/** For `attach --helper-image`. */
export const helperImage = 'kafka-chaos/toxiproxy:2.5.0';
