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
  read: (options) => createCrashGuard(options.onCrash).call(() => kafkajsConsumer(options)),
};
