/** Where the inputs of a service go: to its topics, or to its HTTP API. */

import type { Attempt } from '../../../kafka/requests/attempt.ts';
import { openKeyedProducer } from '../../../kafka/requests/keyed-producer.ts';
import { namePartition } from '../../../kafka/requests/partitions.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { ServiceReach } from '../../../model/cluster/service-control.ts';
import { type Endpoint, maxOpenRequests } from '../endpoint.ts';
import type { RecordFormat, ServiceRecord } from './records.ts';
import { describeRequestError, describeResponse, sendHttp } from './send-http.ts';
import type { ServiceTopic } from './topics.ts';

type InputRecord = ServiceRecord & { topic: string };

export interface Entrance {
  /** Who acknowledges the inputs. */
  name: string;
  /** For each source. Each attempt needs a connection, so further inputs are left out in an outage. */
  maxInFlight: number;
  place(record: InputRecord): { source: string; partition: number };
  send(record: InputRecord & { partition: number }, number: number): Promise<Attempt>;
  close(): Promise<void>;
}

export async function openTopicEntrance(access: Access, topics: readonly ServiceTopic[]): Promise<Entrance> {
  const sizes = new Map(topics.map(({ name, firstOffsets }) => [name, firstOffsets.size]));
  const { choosePartition, send, close } = await openKeyedProducer(access, 'kafka-chaos-input', sizes);
  const place: Entrance['place'] = (record) => {
    const partition = choosePartition(record);
    return { source: namePartition(record.topic, partition), partition };
  };
  return { name: 'Kafka', maxInFlight: 16, place, send, close };
}

/** A correct API waits for Kafka during a leader election. */
const answerWithinMs = 30_000;

/** Only a 2xx status is an acknowledgement. Any other status is a refusal, and no answer is neither. */
export function openHttpEntrance(
  { method, url }: Endpoint,
  format: Pick<RecordFormat, 'fill'>,
  reach: ServiceReach,
  signal: AbortSignal,
): Entrance {
  return {
    name: url,
    maxInFlight: maxOpenRequests,
    place: () => ({ source: 'HTTP', partition: 0 }),
    async send(record, number) {
      const own = Object.entries(record.headers).map(([name, bytes]) => [name, bytes.toString('latin1')]);
      const headers = { 'content-type': 'application/json', ...Object.fromEntries(own) };
      const request = { method, headers, body: record.value, signal, answerWithinMs };
      try {
        const response = await sendHttp(await reach.mapUrl(format.fill(url, number)), request);
        return response.isOk
          ? { outcome: 'ok' }
          : { outcome: 'fail', error: { name: describeResponse(response) } };
      } catch (error) {
        const isUnsent = (error as NodeJS.ErrnoException).code === 'ECONNREFUSED';
        return { outcome: isUnsent ? 'fail' : 'unknown', error: { name: describeRequestError(error) } };
      }
    },
    async close() {},
  };
}
