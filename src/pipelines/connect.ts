/** Kafka Connect. Kafka's only connector from a topic to a topic is that of MirrorMaker 2, which here mirrors within one cluster. */
import { javaProgram } from './java-program.ts';
import { definePipeline } from './known-pipeline.ts';

/** A mirrored topic begins with the name of its source cluster. */
const nameOutput = (input: string) => `kafka-chaos-mirror.${input}`;

export const connect = definePipeline({
  name: 'connect',
  summary: 'a Connect worker with exactly.once.source.support, and a source connector',
  promises: 'exactly-once',
  findProgram: javaProgram('Connect', 'worker'),
  nameOutput,
});

export const mirrorMaker = definePipeline({
  name: 'mirror-maker',
  summary: 'MirrorMaker 2 as a process of its own, without transactions',
  promises: 'at-least-once',
  findProgram: javaProgram('Connect', 'mirror-maker'),
  nameOutput,
});
