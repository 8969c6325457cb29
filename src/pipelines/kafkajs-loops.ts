/** A consumer and a producer of kafkajs. */
import { extname, join } from 'node:path';
import { definePipeline } from './known-pipeline.ts';

const program = join(import.meta.dirname, `kafkajs-program${extname(import.meta.filename)}`);

export const kafkajsLoop = definePipeline({
  name: 'kafkajs-loop',
  summary: 'kafkajs: eachBatch, send, and its automatic commit',
  promises: 'at-least-once',
  findProgram: async () => [process.execPath, program, 'plain'],
});

export const kafkajsTransactions = definePipeline({
  name: 'kafkajs-transactions',
  summary: 'kafkajs, with outputs and offsets in one transaction',
  promises: 'exactly-once',
  findProgram: async () => [process.execPath, program, 'transactions'],
});
