/** The libraries whose settings and functions a remedy can name. Any other gets it in general words. */
export const serviceLibraries = [
  'java',
  'spring',
  'librdkafka',
  'kafkajs',
  'platformatic',
  'kafka-python',
  'aiokafka',
  'sarama',
  'franz-go',
  'kafka-go',
] as const;
export type ServiceLibrary = (typeof serviceLibraries)[number];
