import 'reflect-metadata';
import { Controller, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ClientKafka, EventPattern, Payload, Transport } from '@nestjs/microservices';
import { lastValueFrom } from 'rxjs';
import { readSettings, servers } from './settings.mjs';

const client = new ClientKafka({
  client: { brokers: servers, retry: { retries: 2, ...readSettings('PRODUCER_SETTINGS') } },
  producerOnlyMode: true,
});

class Billing {
  /** A failure does not stop the start, because emit() connects on demand. */
  async onModuleInit() {
    await client.connect().catch((error) => console.warn('cannot connect yet:', error.message));
  }

  async bill(order) {
    await lastValueFrom(client.emit('invoices', { value: order }));
  }
}
class App {}

// JavaScript has no syntax for these decorators.
Payload()(Billing.prototype, 'bill', 0);
EventPattern('orders')(Billing.prototype, 'bill', Object.getOwnPropertyDescriptor(Billing.prototype, 'bill'));
Controller()(Billing);
Module({ controllers: [Billing] })(App);

const app = await NestFactory.createMicroservice(App, {
  transport: Transport.KAFKA,
  options: {
    // The consumer waits for Kafka.
    client: { brokers: servers, retry: { retries: 30, maxRetryTime: 2_000 } },
    consumer: { groupId: 'billing' },
    subscribe: { fromBeginning: true },
    postfixId: '',
  },
});
app.enableShutdownHooks();
await app.init();
await app.listen();
