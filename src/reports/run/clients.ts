/**
 * The clients of a run. The probe sends single attempts and so shows the cluster, applications rely on the
 * retries of their library.
 */

import type { Table } from '../../base/document/blocks.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { listApplications } from '../../judge/numbers/activities.ts';

type Measured = Run['clients'][string];

export interface Client
  extends Pick<Measured, 'produce' | 'errors' | 'latencyMs' | 'longestSendMs' | 'recovery'> {
  name: string;
  sends: string;
  /** Missing for the probe: the findings of a run are those of all clients together. */
  safety?: Measured['safety'];
}

export type ClientRow = [name: string, format: (client: Client) => string];

/** The probe first. */
export function listClients(run: Omit<Run, 'cluster'>): Client[] {
  const { client, workload, produce, errors, latencyMs, recovery } = run;
  const longestSendMs = Math.max(...Object.values(latencyMs).map(({ max }) => max ?? 0));
  const sends = `no retries, every ${workload.intervalMs} ms`;
  return [
    { name: `probe (${client})`, sends, produce, errors, latencyMs, longestSendMs, recovery },
    ...listApplications(run).map(({ client: name, intervalMs, acks, measured }) => ({
      name,
      sends: `acks=${acks}, every ${intervalMs} ms`,
      ...measured,
    })),
  ];
}

/** A column for each client. */
export function tabulateClients(clients: readonly Client[], rows: readonly ClientRow[]): Table<string> {
  return {
    heads: ['', ...clients.map(({ name }) => name)],
    rows: rows.map(([name, format]) => [name, ...clients.map(format)]),
  };
}
