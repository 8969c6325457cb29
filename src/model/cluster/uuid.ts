import { randomBytes } from 'node:crypto';

/**
 * A Kafka `Uuid`: 16 random bytes in URL-safe Base64, without a dash at the start, as Kafka makes them
 * itself.
 */
export function randomUuid(): string {
  for (;;) {
    const uuid = randomBytes(16).toString('base64url');
    if (!uuid.startsWith('-')) return uuid;
  }
}
