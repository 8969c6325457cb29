/** The images that every node has. No test pulls an image. */

export const kafkaVersion = '4.4.0';
/** Our Kafka image with tini and bash. */
export const kafkaImage = `kafka-chaos-test/kafka:${kafkaVersion}`;
/** For `attach --helper-image`. */
export const helperImage = 'kafka-chaos/toxiproxy:2';
/** From compose/kubernetes/Dockerfile, for Jobs. */
export const jobImage = 'kafka-chaos-test/kafka-chaos:1';
