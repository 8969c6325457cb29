/** The numbers in the section about new addresses and DNS. */

import type { Run } from '../../../src/judge/formats/run-json.ts';
import {
  cells,
  groupWait,
  longest,
  method,
  type Read,
  range,
  select,
  total,
  writes,
} from '../stored-runs.ts';
import { type Figure, figure, type Traces } from '../trace.ts';
import { delayOf, failedIn, libraries, lostBy, writesOf } from './clients.ts';

/** The rows of the table of libraries, as one figure. */
function traceTable(runs: Run[]): Figure {
  const times = (read: (library: string) => Read) => cells(libraries, (each) => longest(runs, read(each)));
  const counts = (read: (library: string) => Read) => cells(libraries, (each) => total(runs, read(each)));
  const delayOfWrites = (library: string) => delayOf(({ clients }) => clients[library]!.produce);
  return figure`| writes unavailable | ${times(writesOf)} |
    | writes resumed after the probe | ${times(delayOfWrites)} |
    | consumer group waited | ${times(groupWait)} |
    | writes that failed after the last retry | ${counts(failedIn)} |
    | acknowledged, but lost | ${counts(lostBy)} |`;
}

const sessionWait: Read = ({ delays }) =>
  delays
    .find(({ client, does }) => client === 'platformatic' && does === 'reads')
    ?.parts.find(({ cause }) => cause === 'session')?.ms;

export const kubernetesTraces: Traces = {
  Kubernetes() {
    const deleted = select('kubernetes/clients', 'all-pods-deleted');
    const ofBrokers = select('kubernetes', 'dns-fails-for-brokers');
    const [cached, uncached] = ['pods', 'short-dns-cache'].map((folder) =>
      select(`kubernetes/${folder}`, 'roll-when-in-sync'),
    ) as [Run[], Run[]];
    return {
      figures: [
        figure`for the ISR, writes were unavailable for ${longest(cached, writes)}`,
        figure`they were unavailable for ${range(uncached, writes)}`,
        figure`${method(cached, uncached)}`,
        figure`The probe could not write for ${longest(deleted, writes)}.`,
        traceTable(deleted),
        figure`${method(deleted)}`,
        figure`waited ${longest(deleted, sessionWait)} for the session`,
        figure`that partition were unavailable for ${longest(ofBrokers, writes)}`,
        figure`${method(ofBrokers)}`,
      ],
      versions: ['librdkafka is version 2.16'],
      settings: ['for up to 30 s', 'a cache time of 1 s', 'a failed lookup for 10 s'],
      parameters: ['came back 15 s after', 'with three nodes', 'failed for 20 s'],
    };
  },
};
