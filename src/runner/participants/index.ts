/**
 * The list of everything that can take part in a run besides the probe. A new participant needs a file in
 * this folder and an entry here.
 */

import { adminProbe } from './admin-probe.ts';
import { app } from './app.ts';
import { clientLibraries } from './client-libraries.ts';
import { load } from './load.ts';
import { mirror } from './mirror.ts';
import { monitoring } from './monitoring.ts';
import { newClients } from './new-clients.ts';
import type { ParticipantKind } from './participant.ts';
import { pipeline } from './pipeline.ts';
import { sparedApplication } from './spared-application.ts';
import { transactions } from './transactions.ts';
import { zoneProbes } from './zone-probes.ts';

/** They start in this order, and are disposed in the reverse order. */
export const participantKinds: readonly ParticipantKind[] = [
  mirror,
  load,
  pipeline,
  monitoring,
  clientLibraries,
  zoneProbes,
  transactions,
  adminProbe,
  newClients,
  app,
  sparedApplication,
];
