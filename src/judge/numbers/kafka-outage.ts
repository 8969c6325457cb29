import { getLongestOutage } from '../../model/history/measures/outages.ts';
import type { MeasuredRun } from '../formats/run-json.ts';

/** Clients need up to this long to notice that Kafka is back. */
export const reactionMs = 3_000;

/** The longest outage of writes or reads, without the start of a node. */
export const getKafkaOutageMs = ({ produce, consume }: MeasuredRun): number =>
  Math.max(getLongestOutage(produce)?.ms ?? 0, (consume && getLongestOutage(consume)?.ms) ?? 0);
