import { connectionGate } from '../requests/gate.ts';
import { createCrashGuard } from './crash-guard.ts';
import { kafkajsConsumer } from './kafkajs-consumer.ts';
import { kafkajsApplication } from './kafkajs-producers.ts';
import { kafkajsConsumerSettings, kafkajsProducerSettings, requestTimeout } from './kafkajs-settings.ts';
import type { ClientLibrary } from './library.ts';
import { openRestartingProducer } from './restarting-producer.ts';

/** kafkajs: the group of every run, and an application with its own retries. */
export const kafkajs: ClientLibrary = {
  name: 'kafkajs',
  summary: 'kafkajs 2.2, for Node.js; no longer maintained',
  timeoutInLog: requestTimeout,
  settings: { producer: kafkajsProducerSettings, consumer: kafkajsConsumerSettings },
  write: async (options) => options.drive(await openRestartingProducer(kafkajsApplication, options)),
  async read(options) {
    const gate = connectionGate();
    const reading = await createCrashGuard(options.onCrash).call(() =>
      kafkajsConsumer({ ...options, sockets: gate.sockets }),
    );
    const kill = async (): Promise<void> => {
      await gate.close();
      // Behind the closed gate, its attempts to leave the group reach no broker.
      reading.close().catch(() => {});
    };
    return { ...reading, kill };
  },
};
