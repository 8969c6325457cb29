/** The numbers in the sections about advised timeouts, idle connections, quotas and log directories. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { failures } from '../../../src/analysis/timeouts/estimates.ts';
import { getValue } from '../../../src/results/measures.ts';
import { listJudgedOutages } from '../../../src/results/objectives/expectations.ts';
import type { Run } from '../../../src/results/run-json.ts';
import {
  cells,
  common,
  countRuns,
  longest,
  method,
  methodWithoutProbe,
  readFolder,
  reference,
  select,
  total,
  writes,
} from '../stored-runs.ts';
import { figure, type Traces } from '../trace.ts';
import { failedIn, libraries, writesOf } from './clients.ts';

export const adviceFolders = readdirSync(join(reference, 'timeout-advice')).map(
  (name) => `timeout-advice/${name}`,
);

export const longestOutageMs = (run: Run): number =>
  Math.max(...listJudgedOutages(run).map(({ measure }) => getValue(run, measure) ?? Infinity));

const selectAdvised = (folder: string, experiment: string): Run[] =>
  select(folder, experiment, { set: [...readFolder(folder)[0]!.set!] });

export const timeoutTraces: Traces = {
  'Timeouts for an objective'() {
    const pauses = adviceFolders.map((folder) => selectAdvised(folder, 'broker-pauses'));
    const describe = (runs: Run[]) =>
      `${runs[0]!.objectives!.clients}, objective of ${longest(runs, (run) => run.objectives?.maxOutageMs)}`;
    const rows = failures
      .flatMap(({ experiments }) => experiments)
      .map(
        (name) =>
          figure`| \`${name}\` | ${cells(adviceFolders, (folder) => longest(selectAdvised(folder, name), longestOutageMs))} |`,
      );
    return {
      figures: [
        figure`| failure | ${cells(pauses, describe)} |`,
        ...rows,
        figure`KRaft on ${common(pauses.flat(), (run) => run.kafkaVersion)}; ${countRuns(pauses[0]!)} each`,
      ],
      versions: ['librdkafka 2.14.1'],
    };
  },
  'Failed log directories'() {
    const runs = select('log-directory', 'log-directory-fails');
    return { figures: [figure`stopped for ${longest(runs, writes)}`, figure`${method(runs)}`] };
  },
  'Idle connections and quotas'() {
    const idle = select('idle-connections/defaults', 'idle-connections-forgotten');
    const closing = select('idle-connections/max-idle', 'idle-connections-forgotten', {
      set: ['producer:connections.max.idle.ms=1000'],
    });
    const throttled = select('quota', 'producer-throttled');
    const outages = (runs: Run[]) =>
      cells(libraries.with(-1, 'java-local'), (name) => longest(runs, writesOf(name)));
    return {
      figures: [
        figure`| default settings | ${outages(idle)} |`,
        figure`| ${outages(closing)} |`,
        figure`${methodWithoutProbe(idle, closing)}`,
        figure`for ${longest(throttled, writesOf('java'))}, and ${total(throttled, failedIn('java'))} of its`,
        figure`${methodWithoutProbe(throttled)}`,
      ],
    };
  },
};
