import type { Connection } from '@platformatic/kafka';
import { assumeOffer, type Offer } from '../../../src/kafka/requests/apis.ts';

/** Every request, in every version. */
export const fullOffer: Offer = Array.from({ length: 100 }, (_, apiKey) => ({
  apiKey,
  minVersion: 0,
  maxVersion: 99,
}));

/** A connection without a socket, whose broker has already answered ApiVersions. */
export function fakeConnection(methods: { send(...args: never[]): void }, offer = fullOffer): Connection {
  const connection = methods as unknown as Connection;
  assumeOffer(connection, offer);
  return connection;
}
