/** Kafka Streams, with both values of `processing.guarantee`. */
import { javaProgram } from './java-program.ts';
import { definePipeline } from './known-pipeline.ts';

export const streams = definePipeline({
  name: 'streams',
  summary: 'Kafka Streams with its default, at_least_once',
  promises: 'at-least-once',
  findProgram: javaProgram('Streams', 'at_least_once'),
});

export const streamsExactlyOnce = definePipeline({
  name: 'streams-exactly-once',
  summary: 'Kafka Streams with exactly_once_v2',
  promises: 'exactly-once',
  findProgram: javaProgram('Streams', 'exactly_once_v2'),
});
