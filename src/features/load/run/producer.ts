/**
 * Writes the load of one partition, with acks=all. The backlog is only a number, so an outage takes no
 * memory.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { sendRequest } from '../../../kafka/requests/apis.ts';
import type { BatchEncoder } from '../../../kafka/requests/raw-produce.ts';
import { errorNamesOf } from '../../../kafka/requests/request.ts';
import { defaultTimeoutMs, type SendToLeader } from './leader-client.ts';
import { listWaits, type Pace } from './pace.ts';

/** The producer adds to these numbers. */
export interface WriteCounts {
  records: number;
  lostRecords: number;
  latencies: [ms: number, records: number][];
}

export class LoadProducer {
  /** The offset after the last acknowledged record. */
  endOffset = 0;
  readonly #send: SendToLeader;
  readonly #encoder: BatchEncoder;
  readonly #counts: WriteCounts;
  #pace: Pace | undefined;
  #acknowledged = 0;
  #requestBeganMs: number | undefined;

  constructor(send: SendToLeader, encoder: BatchEncoder, counts: WriteCounts) {
    this.#send = send;
    this.#encoder = encoder;
    this.#counts = counts;
  }

  /** Writes records as fast as possible. */
  async fill(records: number): Promise<void> {
    for (let left = records; left > 0;) left -= await this.#write(left);
  }

  /** Writes records when they are due, until the process ends. */
  async run(pace: Pace): Promise<never> {
    this.#pace = pace;
    for (;;) {
      const first = this.#acknowledged;
      const due = pace.countDue(performance.now()) - first;
      if (due === 0) {
        await sleep(Math.ceil(pace.getDueMs(first) - performance.now()));
        continue;
      }
      this.#acknowledged += await this.#write(due);
      this.#counts.latencies.push(...listWaits(pace, first, this.#acknowledged, performance.now()));
    }
  }

  /** The records that are due and not acknowledged. */
  describeBacklog(nowMs: number): { records: number; waitMs: number; silentMs: number } {
    const records = (this.#pace?.countDue(nowMs) ?? 0) - this.#acknowledged;
    return {
      records,
      waitMs: records === 0 ? 0 : nowMs - this.#pace!.getDueMs(this.#acknowledged),
      silentMs: nowMs - (this.#requestBeganMs ?? nowMs),
    };
  }

  /** At the end, the records that are still waiting count with the time that they have waited. */
  giveUp(nowMs: number): void {
    if (this.#pace === undefined) return;
    for (const wait of listWaits(this.#pace, this.#acknowledged, this.#pace.countDue(nowMs), nowMs))
      this.#counts.latencies.push(wait);
  }

  /** @returns how many of the records were in the batch */
  async #write(wanted: number): Promise<number> {
    let records = 0;
    this.#requestBeganMs = performance.now();
    const { responses } = await this.#send(async (connection, { topic, partition }) => {
      records = Math.min(wanted, this.#encoder.maxRecords);
      const batch = this.#encoder.encode(records);
      try {
        return await sendRequest(connection, 'ProduceBatch', topic, partition, batch, defaultTimeoutMs);
      } catch (error) {
        // The topic can have a lower limit than Kafka's default. The Java client splits its batches, too.
        if (errorNamesOf(error).includes('MESSAGE_TOO_LARGE'))
          this.#encoder.maxRecords = Math.ceil(records / 2);
        throw error;
      }
    });
    this.#requestBeganMs = undefined;
    const offset = Number(responses[0]!.partitionResponses[0]!.baseOffset);
    // Nobody else writes to the partition. If Kafka assigns an acknowledged offset again, it has cut records
    // off.
    this.#counts.lostRecords += Math.max(0, this.endOffset - offset);
    this.#counts.records += records;
    this.endOffset = offset + records;
    return records;
  }
}
