/** A consumer and a producer of the Java client. */
import { javaProgram } from './java-program.ts';
import { definePipeline } from './known-pipeline.ts';

export const javaLoop = definePipeline({
  name: 'java-loop',
  summary: 'the Java client: poll, send, flush, commit',
  promises: 'at-least-once',
  findProgram: javaProgram('Loop', 'plain'),
});

export const javaTransactions = definePipeline({
  name: 'java-transactions',
  summary: 'the Java client, with outputs and offsets in one transaction',
  promises: 'exactly-once',
  findProgram: javaProgram('Loop', 'transactions'),
});
