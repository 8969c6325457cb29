/**
 * @platformatic/kafka: a producer for all partitions, and a consumer group, with the library's own timeouts
 * and retries.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  BaseOptions,
  ConsumeOptions,
  ConsumerOptions,
  Producer as PlatformaticProducer,
} from '@platformatic/kafka';
import { unlessAborted } from '../../base/promises.ts';
import { failed, type Producer, sentTo } from '../requests/attempt.ts';
import { platformaticError } from '../requests/client-errors.ts';
import { platformatic as library } from '../requests/libraries.ts';
import { decodePayload, encodePayload } from '../requests/payload.ts';
import { stopReauthenticationOnClose } from '../requests/reauthentication.ts';
import { requestLog } from '../requests/request-log.ts';
import { platformaticSecurity } from '../requests/security.ts';
import { createCrashGuard } from './crash-guard.ts';
import type { ClientLibrary, ProducerOptions, Reading, ReadOptions } from './library.ts';
import { pickNumbers } from './library-settings.ts';
import { openRestartingProducer, restartAfterMs } from './restarting-producer.ts';

const common = {
  'request.timeout.ms': ['requestTimeout', 30_000],
  'socket.connection.setup.timeout.ms': ['connectTimeout', 5_000],
  retries: ['retries', 3],
  'retry.backoff.ms': ['retryDelay', 1_000],
  'metadata.max.age.ms': ['metadataMaxAge', 5_000],
} satisfies Record<string, [keyof BaseOptions, number]>;

const ofGroup = {
  'session.timeout.ms': ['sessionTimeout', 60_000],
  'heartbeat.interval.ms': ['heartbeatInterval', 3_000],
  'rebalance.timeout.ms': ['rebalanceTimeout', 102_000],
  'fetch.max.wait.ms': ['maxWaitTime', 5_000],
} satisfies Record<string, [keyof ConsumeOptions<Buffer, Buffer, Buffer, Buffer>, number]>;

export const platformatic: ClientLibrary = {
  name: 'platformatic',
  summary: '@platformatic/kafka, for Node.js',
  software: /^platformatic-kafka$/,
  settings: { producer: common, consumer: { ...common, ...ofGroup } },
  write: async (options) => options.drive(await openRestartingProducer(platformaticApplication, options)),
  read: readInGroup,
};

function guardConnections({ connections }: Pick<PlatformaticProducer, 'connections'>): void {
  connections.on('connecting', ({ connection }) => {
    // The library only listens for the first error of a connection. A second one would end the process.
    connection.on('error', () => {});
    stopReauthenticationOnClose(connection);
  });
}

export async function platformaticApplication(options: ProducerOptions): Promise<Producer> {
  const { access, clientId, topic, acks, idempotent = false, settings = {} } = options;
  const requests = requestLog();
  const producer = new library.Producer({
    clientId,
    bootstrapBrokers: [...access.bootstrapServers],
    ...platformaticSecurity(access),
    idempotent,
    ...pickNumbers(settings, common),
  });
  guardConnections(producer);
  producer.connections.on('connect', ({ broker, connection }) => {
    requests.watch(connection.socket, `${broker.host}:${broker.port}`);
  });
  await producer.metadata({ topics: [topic] });
  return {
    async send(partition, value) {
      try {
        const messages = [{ topic, partition, value: encodePayload(value) }];
        // Without acknowledgements (acks=0) there are no offsets.
        const { offsets } = await producer.send({ acks, messages });
        const written = offsets?.[0] === undefined ? {} : { offset: Number(offsets[0].offset) };
        return { outcome: 'ok', ...written, ...sentTo(requests.of(partition, value)) };
      } catch (error) {
        return failed(platformaticError(error as Error), requests.of(partition, value));
      } finally {
        requests.forget(value);
      }
    },
    close: () => producer.close(),
  };
}

/**
 * After its last retry, the library ends the stream with an error. Applications have to begin again, so this
 * does.
 */
async function readInGroup(options: ReadOptions): Promise<Reading> {
  const { onGroup, signal } = options;
  const joined = Promise.withResolvers<void>();
  const end = new AbortController();
  const readUntilItEnds = async () => {
    while (!end.signal.aborted) {
      const guard = createCrashGuard(options.onCrash);
      try {
        await guard.call(() =>
          readOnce(options, joined.resolve, AbortSignal.any([end.signal, guard.crashed])),
        );
      } catch (error) {
        if (end.signal.aborted) return;
        options.log((error as Error).stack ?? String(error));
        onGroup({ what: 'rebalancing', error: platformaticError(error as Error).name });
      }
      await sleep(restartAfterMs, undefined, { signal: end.signal }).catch(() => {});
    }
  };
  const reading = readUntilItEnds();
  try {
    await unlessAborted(joined.promise, signal);
  } catch (error) {
    end.abort();
    throw error;
  }
  return {
    async close() {
      end.abort();
      await reading;
    },
    async kill() {
      end.abort(killed);
      await reading;
    },
  };
}

const killed = Symbol('killed');

async function readOnce(options: ReadOptions, onJoined: () => void, end: AbortSignal): Promise<void> {
  const { access, clientId, topic, groupId, readUncommitted, settings, onDelivery, onPosition, onGroup } =
    options;
  const consumer = new library.Consumer({
    clientId,
    groupId,
    bootstrapBrokers: [...access.bootstrapServers],
    ...platformaticSecurity(access),
    ...pickNumbers(settings, common),
  } satisfies ConsumerOptions<Buffer, Buffer, Buffer, Buffer>);
  guardConnections(consumer);
  consumer.on('consumer:group:rebalance', () => onGroup({ what: 'rebalancing', error: null }));
  consumer.on('consumer:group:join', () => {
    onGroup({ what: 'joined', error: null });
    onJoined();
  });
  const close = () => {
    // Without its id, a member sends no LeaveGroup request.
    if (end.reason === killed) consumer.memberId = null;
    consumer.close(true).catch(() => {});
  };
  end.addEventListener('abort', close, { once: true });
  try {
    const stream = await consumer.consume({
      topics: [topic],
      mode: 'committed',
      fallbackMode: 'earliest',
      isolationLevel: readUncommitted ? 0 : 1,
      ...pickNumbers(settings, ofGroup),
    });
    end.addEventListener('abort', () => end.reason === killed && stream.destroy(), { once: true });
    for await (const { partition, offset, value } of stream) {
      const delivery = { partition, offset: Number(offset), ...decodePayload(value ?? Buffer.of()) };
      onDelivery(delivery);
      onPosition(partition, delivery.offset + 1);
    }
  } finally {
    end.removeEventListener('abort', close);
    close();
  }
}
