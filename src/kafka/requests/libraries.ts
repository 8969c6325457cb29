/** The libraries that speak Kafka's protocol. Commands without a cluster do not load them. */
import { deferPackage } from '../../base/defer.ts';

export const platformatic = deferPackage<typeof import('@platformatic/kafka')>('@platformatic/kafka');
export const codecs = deferPackage<typeof import('@platformatic/kafka/apis')>('@platformatic/kafka/apis');
export const kafkajs = deferPackage<typeof import('kafkajs')>('kafkajs');
