import type { MeasuredRun } from '../formats/run-json.ts';

/** Clients need up to this long to notice that Kafka is back. */
export const reactionMs = 3_000;

export const getKafkaOutageMs = ({ produce, consume }: MeasuredRun): number =>
  Math.max(produce.longestMs ?? 0, consume?.longestMs ?? 0);
