/** The numbers in the sections about records, client libraries, requests and services. */

import { formatCount } from '../../../src/base/text/words.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import {
  cells,
  common,
  countRuns,
  groupWait,
  longest,
  lost,
  median,
  method,
  methodWithoutProbe,
  type Read,
  range,
  repeats,
  select,
  total,
  writes,
} from '../stored-runs.ts';
import { figure, type Traces } from '../trace.ts';

export const libraries = ['kafkajs', 'platformatic', 'librdkafka', 'java'];

export const lostBy =
  (client: string): Read =>
  ({ clients }) =>
    clients[client]?.safety.lost;
export const duplicatedBy =
  (client: string): Read =>
  ({ clients }) =>
    clients[client]?.safety.duplicates;
export const writesOf =
  (client: string): Read =>
  ({ clients }) =>
    clients[client]?.produce.longestMs;

/** Writes that were still open at the end of the run have not failed. */
export const failedIn =
  (client: string): Read =>
  ({ clients }) =>
    Object.entries(clients[client]!.errors).reduce(
      (sum, [error, count]) => sum + (error === 'UNANSWERED' ? 0 : count),
      0,
    );

/** When the longest outage ended; 0 without an outage. */
function findEndMs({ partitions, longestMs }: Run['produce']): number {
  const outage = partitions.flatMap(({ windows }) => windows).find(({ atMostMs }) => atMostMs === longestMs);
  return outage === undefined ? 0 : (outage.toMs ?? Infinity);
}

/** How long after the probe could write again a client resumed. */
export const delayOf =
  (read: (run: Run) => Run['produce']): Read =>
  (run) =>
    Math.max(0, findEndMs(read(run)) - findEndMs(run.produce));

export const clientTraces: Traces = {
  'Lost and duplicated records'() {
    const migrations = select('other-runs', 'migration-clients');
    const lossy = migrations.filter((run) => lostBy('kafkajs')(run)! > 0);
    const idempotent = select('requests', 'lost-answer-idempotent');
    const lastReplica = [
      select(repeats, 'last-replica-standing', { kafka: '3.9.2' }),
      select(repeats, 'last-replica-standing', { kafka: '4.3.1' }),
    ] as const;
    const [before, after] = lastReplica;
    const version = (runs: Run[]) => common(runs, ({ kafkaVersion }) => kafkaVersion);
    return {
      figures: [
        figure`${total(idempotent, ({ faults }) => faults.length)} lost responses, kafkajs had lost ${total(idempotent, lostBy('kafkajs'))} records and duplicated ${total(idempotent, duplicatedBy('kafkajs'))}`,
        figure`the Java client lost ${total(idempotent, lostBy('java'))}, and @platformatic/kafka lost ${total(idempotent, lostBy('platformatic'))}.`,
        figure`${methodWithoutProbe(idempotent)}`,
        figure`In ${lossy.length} of ${migrations.length} migrations, it lost ${total(lossy, lostBy('kafkajs'))} of ${total(lossy, ({ clients }) => clients.kafkajs?.produce.ok)} records, while the Java client lost ${total(migrations, lostBy('java'))}`,
        figure`${methodWithoutProbe(migrations)}`,
        figure`On Kafka ${version(before)}, it became the leader again, and ${range(before, lost, formatCount)} acknowledged records were lost`,
        figure`On ${version(after)}, a follower became the leader, and ${total(after, lost)} were lost`,
        figure`${methodWithoutProbe(before, after)}`,
      ],
    };
  },

  'Client libraries'() {
    const selectKraft = (experiment: string) => select('clients', experiment, { mode: 'kraft' });
    const [frozen, cutOff, restart, minIsr] = [
      selectKraft('frozen-leader'),
      selectKraft('clients-cut-off'),
      selectKraft('rolling-restart'),
      selectKraft('not-enough-replicas'),
    ];
    const groups = [...libraries, 'java-kip848', 'java-share'];
    const producerCells = (runs: Run[]) =>
      cells([writes, ...libraries.map(writesOf)], (read) => median(runs, read));
    const groupCells = (runs: Run[]) => cells(groups, (group) => median(runs, groupWait(group)));
    const killed = select('clients', 'kill-leader');
    const producerDelays = cells(libraries, (library) =>
      longest(
        killed,
        delayOf(({ clients }) => clients[library]!.produce),
      ),
    );
    const groupDelays = cells(libraries, (library) =>
      longest(
        killed,
        delayOf(({ groups }) => groups[library]!),
      ),
    );
    const all = [
      'kill-leader',
      'stop-leader',
      'frozen-leader',
      'rolling-restart',
      'clients-cut-off',
      'group-coordinator-killed',
      'not-enough-replicas',
    ].flatMap((experiment) => select('clients', experiment));
    const totals = (read: (library: string) => Read) =>
      cells(libraries, (library) => total(all, read(library)));
    return {
      figures: [
        figure`| producer | ${producerDelays} |`,
        figure`| consumer group | ${groupDelays} |`,
        figure`${method(killed)}`,
        figure` | ${producerCells(frozen)} |`,
        figure` | ${producerCells(cutOff)} |`,
        figure`${method(frozen, cutOff)}`,
        figure`| the leader hangs | ${groupCells(frozen)} |`,
        figure`| rolling restart | ${groupCells(restart)} |`,
        figure`| too few in-sync replicas | ${groupCells(minIsr)} |`,
        figure`${method(frozen, restart, minIsr)}`,
        figure`all ${countRuns(all)} of`,
        figure`| acknowledged, but lost | ${totals(lostBy)} |`,
        figure`| written twice | ${totals(duplicatedBy)} |`,
        figure`| failed after the last retry | ${totals(failedIn)} |`,
      ],
      settings: ['5 s by default', '30 s by default', '5 and 3 times'],
      parameters: ['Differences below 2 s', 'the leader hangs for 70 s', 'clients lose all packets for 20 s'],
    };
  },

  'Lost and delayed requests'() {
    const selectRequests = (experiment: string) => select('requests', experiment);
    const lateCommit = selectRequests('late-commit-answer');
    const redelivered = (client: string) =>
      total(lateCommit, ({ groups }) => groups[client]?.safety?.redelivered);
    const [version1, version2] = [selectRequests('end-txn-twice'), selectRequests('end-txn-twice-v2')];
    const visible = (runs: Run[]) => total(runs, ({ safety }) => safety.phantom);
    return {
      figures: [
        figure`After ${total(lateCommit, ({ faults }) => faults.length)} commit responses`,
        figure`kafkajs read ${redelivered('kafkajs')} records again, @platformatic/kafka ${redelivered('platformatic')}, and the Java consumer ${redelivered('java')}.`,
        figure`${methodWithoutProbe(lateCommit)}`,
        figure`${visible(version1)} records became visible`,
        figure`${visible(version2)} did.`,
        figure`${methodWithoutProbe(version1, version2)}`,
      ],
      versions: ['version 1 of the transaction protocol', 'version 2 (KIP-890)', 'Kafka 4 broker'],
    };
  },

  'Duplicates after a crash'() {
    const crashes = select('pipelines', 'streams-service-dies-before-commit');
    const byService = Map.groupBy(crashes, ({ workload }) => workload.service!.known!);
    const duplicated: Read = ({ service }) => service?.duplicated;
    const rows = Array.from(byService, ([name, runs]) => {
      const promise = common(runs, ({ service }) => service!.expect).replaceAll('-', ' ');
      const counts: Read[] = [({ service }) => service?.inputs, duplicated, ({ service }) => service?.lost];
      return `| \`${name}\` | ${promise} | ${cells(counts, (read) => total(runs, read))} |`;
    });
    const brokerDeaths = select('pipelines', 'kill-leader');
    const survivors = brokerDeaths.map(({ workload }) => `\`${workload.service!.known}\``).join(' and ');
    return {
      figures: [
        figure`${rows.join('\n')}`,
        figure`${methodWithoutProbe(...byService.values())}`,
        figure`${survivors} duplicated ${total(brokerDeaths, duplicated)} of their ${total(brokerDeaths, ({ service }) => service?.inputs)} inputs`,
        figure`${methodWithoutProbe(brokerDeaths)}`,
      ],
      versions: ["Kafka's Java libraries 4.3.1"],
      parameters: ['session and transaction timeouts of 10 s'],
    };
  },
};
