/**
 * Writes or reads with librdkafka, in the format of docs/guides/clients.md. It is a process of its own,
 * because an error in native code would end the whole run.
 */
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { protocolErrorsCodesById } from '@platformatic/kafka';
import { readLibrdkafkaAccess } from './librdkafka-access.ts';
import { findLibrdkafka, type Librdkafka } from './librdkafka-package.ts';

const { Producer, KafkaConsumer, CODES }: Librdkafka = createRequire(import.meta.url)(findLibrdkafka()!);

const { env } = process;
const topic = env.KAFKA_TOPIC!;
const print = (name: string, facts: object = {}) => {
  process.stdout.write(`${JSON.stringify({ timestamp: Date.now(), name, ...facts })}\n`);
};

const common = {
  ...JSON.parse(env.KAFKA_SETTINGS!),
  ...readLibrdkafkaAccess(env),
  'client.id': env.KAFKA_CLIENT_ID,
  // Otherwise nothing is logged.
  log_level: 6,
};

interface LibraryError {
  code: number;
  message: string;
}

/** Kafka's name of the error, or librdkafka's own. */
function nameOf({ code }: LibraryError): string {
  if (code > 0) return protocolErrorsCodesById[code] ?? String(code);
  const [name = String(code)] = Object.entries(CODES.ERRORS).find(([, value]) => value === code) ?? [];
  return name.replace(/^ERR_+/, '');
}

function produce(): void {
  const producer = new Producer({
    acks: env.KAFKA_ACKS === 'all' ? -1 : Number(env.KAFKA_ACKS),
    ...(env.KAFKA_ENABLE_IDEMPOTENCE !== undefined && { 'enable.idempotence': env.KAFKA_ENABLE_IDEMPOTENCE }),
    ...common,
    dr_cb: true,
    'delivery.report.only.error': false,
  });
  const fail = (value: string, error: LibraryError) =>
    print('producer_send_error', { value, exception: nameOf(error), message: error.message });
  producer.on(
    'delivery-report',
    (error: LibraryError | null, { partition, offset, opaque: value }: Record<string, never>) => {
      if (error) fail(value!, error);
      else print('producer_send_success', { topic, partition, offset: offset ?? -1, value });
    },
  );
  connect(producer, () => {
    producer.setPollInterval(5);
    const lines = createInterface({ input: process.stdin });
    lines.on('line', (line) => {
      const { partition, value } = JSON.parse(line);
      try {
        producer.produce(topic, partition, Buffer.from(value, 'latin1'), null, Date.now(), value);
      } catch (error) {
        fail(value, error as LibraryError);
      }
    });
    lines.once('close', () => process.exit());
  });
}

const partitionsAssigned = -175;

function consume(): void {
  const consumer = new KafkaConsumer({
    'isolation.level': env.KAFKA_ISOLATION_LEVEL,
    ...common,
    'group.id': env.KAFKA_GROUP_ID,
    'auto.offset.reset': 'earliest',
    // Applications that turn these off commit themselves, but this program does not.
    'enable.auto.commit': true,
    'enable.auto.offset.store': true,
    rebalance_cb: true,
  });
  consumer.on('rebalance', ({ code }: LibraryError) =>
    print(code === partitionsAssigned ? 'partitions_assigned' : 'partitions_revoked'),
  );
  consumer.on('data', ({ partition, offset, value }: { partition: number; offset: number; value: Buffer }) =>
    print('record_data', { topic, partition, offset, value: value.toString('latin1') }),
  );
  connect(consumer, () => {
    consumer.subscribe([topic]);
    // By default, the binding sleeps for 500 ms after a second without records. That would lengthen the
    // measured outages, and the end of each run.
    consumer.setDefaultConsumeTimeout(100);
    consumer.setDefaultConsumeLoopTimeoutDelay(1);
    consumer.consume();
    process.stdin.resume().once('end', () => consumer.disconnect(() => process.exit()));
  });
}

function connect(client: InstanceType<Librdkafka['Producer' | 'KafkaConsumer']>, ready: () => void): void {
  const log = (event: object) => process.stderr.write(`${JSON.stringify(event)}\n`);
  client.on('event.log', log);
  client.on('event.error', log);
  client.connect({ timeout: 30_000 }, (error) => {
    if (error) throw error;
    print('startup_complete');
    ready();
  });
}

if (process.argv[2] === 'produce') produce();
else consume();
