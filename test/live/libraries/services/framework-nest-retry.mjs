import 'reflect-metadata';
import { Controller, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ClientKafka, EventPattern, Payload, Transport } from '@nestjs/microservices';
import { lastValueFrom } from 'rxjs';
import { servers } from './settings.mjs';

// If a write fails, the handler throws and the consumer repeats the order. One layer of retries is enough.
const client = new ClientKafka({
  client: { brokers: servers },
  producer: { retry: { retries: 0 } },
  producerOnlyMode: true,
});

class Billing {
  async bill(order) {
    if (order.id === undefined) console.warn('an order has no id:', order);
    await lastValueFrom(client.emit('invoices', { value: order }));
  }
}
class App {}

// JavaScript has no syntax for these decorators.
Payload()(Billing.prototype, 'bill', 0);
EventPattern('orders')(Billing.prototype, 'bill', Object.getOwnPropertyDescriptor(Billing.prototype, 'bill'));
Controller()(Billing);
Module({ controllers: [Billing] })(App);

await client.connect();
const app = await NestFactory.createMicroservice(App, {
  transport: Transport.KAFKA,
  options: {
    client: { brokers: servers },
    consumer: { groupId: 'billing' },
    subscribe: { fromBeginning: true },
    postfixId: '',
  },
});
app.enableShutdownHooks();
await app.listen();
