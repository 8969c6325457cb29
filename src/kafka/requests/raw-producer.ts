import { sendRequest } from './apis.ts';
import type { Acks, Producer } from './attempt.ts';
import { connectToLeaders, type LeaderOptions } from './leaders.ts';
import { encodePayload } from './payload.ts';

/** Returns when the leader of every partition is known. @throws Error if no broker answers */
export async function rawProducer({
  acks = -1,
  ...options
}: LeaderOptions & { acks?: Acks }): Promise<Producer> {
  const leaders = await connectToLeaders(options);
  const { topic, giveUpAfterMs } = options;
  return {
    send: (partition, value) =>
      leaders.attempt(partition, async (connection, { server }) => {
        const message = { topic, partition, value: encodePayload(value) };
        const answer = await sendRequest(connection, 'Produce', acks, giveUpAfterMs, [message]);
        // Without acknowledgements (acks=0) there is no answer.
        if (typeof answer === 'boolean') return { outcome: 'ok', server };
        const offset = answer.responses[0]?.partitionResponses[0]?.baseOffset;
        const throttleMs = answer.throttleTimeMs;
        return { outcome: 'ok', server, throttleMs, ...(offset !== undefined && { offset: Number(offset) }) };
      }),
    close: leaders.close,
  };
}
