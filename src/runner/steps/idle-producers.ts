/** A time without traffic, as at night. The libraries keep running, and can close their connections. */
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { findLibrary } from '../../kafka/clients/index.ts';
import { milliseconds } from '../experiment/data-file.ts';
import { defineStep } from './step.ts';

export const idleProducers = defineStep({
  kind: 'idle-producers',
  summary: 'gives the client libraries nothing to write for a fixed time, which does not count as an outage',
  schema: z.strictObject({ do: z.literal('idle-producers'), durationMs: milliseconds }),
  describe: ({ durationMs }) => `give the client libraries nothing to write for ${durationMs / 1000} s`,
  async execute({ durationMs }, { participants, libraries, emit, signal }) {
    const writers = libraries?.writers ?? [];
    // Kafka's VerifiableProducer has its own schedule.
    const busy = writers.filter((client) => findLibrary({ client })?.javaVersion !== undefined);
    const idle = writers.filter((client) => !busy.includes(client));
    if (idle.length > 0)
      emit({
        kind: 'note',
        what: `${idle.join(', ')} had nothing to write for ${durationMs / 1000} s, which does not count as an outage`,
        qualifiesFault: true,
      });
    for (const client of busy)
      emit({
        kind: 'trouble',
        what: `the client ${client} cannot be idle, and kept writing; use --client java-local`,
      });
    participants.setIdle(true);
    await sleep(durationMs, undefined, { signal }).finally(() => participants.setIdle(false));
  },
});
