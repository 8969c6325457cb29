/** The settings with which librdkafka reaches the cluster that the environment of a program describes. */
const names = [
  'bootstrap.servers',
  'security.protocol',
  'sasl.mechanism',
  'sasl.username',
  'sasl.password',
  'ssl.ca.location',
  'ssl.endpoint.identification.algorithm',
  'enable.ssl.certificate.verification',
  'ssl.certificate.location',
  'ssl.key.location',
];

export const readLibrdkafkaAccess = (environment: NodeJS.ProcessEnv): Record<string, string> =>
  Object.fromEntries(
    names.flatMap((name) => {
      const value = environment[`KAFKA_${name.toUpperCase().replaceAll('.', '_')}`];
      return value === undefined ? [] : [[name, value]];
    }),
  );
