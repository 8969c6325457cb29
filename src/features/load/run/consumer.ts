/**
 * Reads the load of one partition as fast as it arrives. It belongs to no consumer group, and skips over the
 * records without decoding them.
 */
import { fetchEnd, fetchPage } from '../../../kafka/requests/log-requests.ts';
import { findNextOffset } from '../../../kafka/requests/record-batches.ts';
import { errorNamesOf } from '../../../kafka/requests/request.ts';
import type { SendToLeader } from './leader-client.ts';

/** The default of `fetch.max.wait.ms`. */
const maxWaitMs = 500;

/**
 * Reads until the process ends.
 * @param position.offset of the next record; it is updated
 * @param sharers how many consumers use its connection. A broker serves them one after the other, so they
 *   share the wait.
 */
export async function consume(
  send: SendToLeader,
  position: { offset: number },
  sharers: number,
): Promise<never> {
  const waitMs = Math.ceil(maxWaitMs / sharers);
  for (;;) {
    position.offset = await send(async (connection, source) => {
      try {
        const { bytes } = await fetchPage(connection, source, position.offset, 'read_uncommitted', waitMs);
        return findNextOffset(bytes) ?? position.offset;
      } catch (error) {
        if (!errorNamesOf(error).includes('OFFSET_OUT_OF_RANGE')) throw error;
        return await fetchEnd(connection, source, 'read_uncommitted');
      }
    });
  }
}
