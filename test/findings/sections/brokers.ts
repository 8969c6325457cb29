/** The numbers in the sections about brokers, sessions, controllers, zones and disks. */

import { formatCount, formatDuration } from '../../../src/base/text/words.ts';
import {
  measureLengths,
  readSilences,
  summarizeSilences,
} from '../../../src/judge/analysis/tradeoff/silences.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import {
  admin,
  cells,
  common,
  countRuns,
  formatOutage,
  formatSpan,
  groupWait,
  longest,
  lost,
  median,
  method,
  methodWithoutProbe,
  probeTimeout,
  type Read,
  range,
  readAll,
  repeats,
  select,
  total,
  writes,
} from '../stored-runs.ts';
import { figure, type Traces } from '../trace.ts';

const kraftSession = 'controller:broker.session.timeout.ms';
const zkSession = 'broker:zookeeper.session.timeout.ms';

export const selectSessions = (experiment: string, ms: number): Run[] =>
  select('broker-session-timeout', experiment, { set: [`${kraftSession}=${ms}`] });
const selectZkSessions = (experiment: string, ms: number): Run[] =>
  select('zookeeper-session-timeout', experiment, { set: [`${zkSession}=${ms}`] });

/**
 * All runs of kill-leader with the default session and a probe timeout of 2 s, except those of services on
 * an overloaded machine.
 */
function selectDeadLeaders(): Record<'kraft' | 'zk', Run[]> {
  const runs = select(['kill-leader', 'unavailable', 'clients'], 'kill-leader');
  return {
    kraft: [...runs.filter(({ mode }) => mode === 'kraft'), ...selectSessions('kill-leader', 9000)],
    zk: [...runs.filter(({ mode }) => mode === 'zk'), ...selectZkSessions('kill-leader', 18_000)],
  };
}

/** A row for each pause or cut of an experiment, with a column for each session timeout. */
function formatSilences(label: string, columns: readonly Run[][]): string {
  const effects = columns.map((runs) => summarizeSilences(runs, measureLengths(columns.flat())));
  const rows = effects[0]!.map(({ lengthMs }, row) => {
    const outages = effects.map((column, index) => {
      const { outage, elections } = column[row]!;
      return (
        formatOutage(outage.median.ms) + (elections === 0 ? '' : ` (${elections}/${columns[index]!.length})`)
      );
    });
    return `| ${label} for ${formatDuration(lengthMs)} | ${outages.join(' | ')} |`;
  });
  return rows.join('\n');
}

const hasElection: Read = ({ replication, controllers }) =>
  Math.sign(replication.leaderChanges! + controllers.changes!);
const medianAndRange = (runs: readonly Run[]): string =>
  runs.length === 1 ? median(runs, writes) : `${median(runs, writes)} (${range(runs, writes)})`;

export const brokerTraces: Traces = {
  'Broker failures'() {
    const { kraft, zk } = selectDeadLeaders();
    const followed = [...kraft, ...zk].filter(
      ({ faults, workload }) => Number(faults[0]!.evidence['partitions led']) < workload.partitions,
    );
    const allStopped = followed.filter(({ produce, recovery }) =>
      produce.partitions.every(({ longestMs }) => longestMs! > recovery.detectedMs! / 2),
    );
    const stopped = select('clients', 'stop-leader');
    const oldLeader = select('unavailable', 'old-leader-answers');
    const cut = select('unavailable', 'broker-cut-from-zookeeper');
    return {
      figures: [
        figure`| **${median(kraft, writes)}** | ${range(kraft, writes)} | ${kraft.length} |`,
        figure`| **${median(zk, writes)}** | ${range(zk, writes)} | ${zk.length} |`,
        figure`${method(kraft, zk)}`,
        figure`in ${allStopped.length} of the ${followed.length} runs above`,
        figure`unavailable for at most ${longest(stopped, writes)}`,
        figure`${method(stopped)}`,
        figure`waited for ${median(oldLeader, groupWait('kafkajs'))}`,
        figure`${method(oldLeader)}`,
        figure`wrote again after at most ${longest(cut, writes)}`,
        figure`${method(cut)}`,
      ],
      settings: ['| KRaft | 9 s', '| ZooKeeper | 18 s', '5 minutes by default'],
      parameters: ['cut of 60 s'],
    };
  },

  'Session timeouts'() {
    const [kraftMs, zkMs] = [
      [3000, 6000, 9000, 18_000],
      [6000, 12_000, 15_000, 18_000],
    ];
    const kraft = (experiment: string) => kraftMs.map((ms) => selectSessions(experiment, ms));
    const zk = (experiment: string) => zkMs.map((ms) => selectZkSessions(experiment, ms));
    const [deaths, pauses, cuts] = [
      kraft('kill-leader'),
      kraft('leader-pauses'),
      kraft('controllers-unreachable-briefly'),
    ];
    const [zkDeaths, zkPauses, zkCuts] = [
      zk('kill-leader'),
      zk('controller-broker-pauses'),
      zk('zookeeper-unreachable-briefly'),
    ];
    const [manyShort, manyDefault] = [3000, 9000].map((ms) =>
      select('many-partitions', 'leader-pauses', { set: [`${kraftSession}=${ms}`] }),
    ) as [Run[], Run[]];
    const withElection = manyShort.flatMap(readSilences).filter((pause) => pause.hasElection);
    const worst = withElection.reduce((a, b) => (b.outage.ms > a.outage.ms ? b : a));
    const tolerated = manyDefault
      .flatMap(readSilences)
      .find((pause) => pause.id === worst.id && !pause.hasElection)!;
    const jitter = zkMs.flatMap((ms) => select('jitter/zk', 'zk-jitter', { set: [`${zkSession}=${ms}`] }));
    return {
      figures: [
        figure`| KRaft: \`broker.session.timeout.ms\` | ${cells(kraftMs, (ms) => (ms === 9000 ? '9000 (default)' : String(ms)))} |`,
        figure`| a leader dies | ${cells(deaths, (runs) => median(runs, writes))} |`,
        figure`${formatSilences('a leader pauses', pauses)}`,
        figure`${formatSilences('no broker reaches the controllers', cuts)}`,
        figure`${method(...deaths, ...pauses, ...cuts)}`,
        figure`| ZooKeeper: \`zookeeper.session.timeout.ms\` | ${cells(zkMs, (ms) => (ms === 18_000 ? '18000 (default)' : String(ms)))} |`,
        figure`| a leader dies | ${cells(zkDeaths, (runs) => median(runs, writes))} |`,
        figure`${formatSilences('the controller broker pauses', zkPauses)}`,
        figure`${formatSilences('no broker reaches ZooKeeper', zkCuts)}`,
        figure`${method(...zkDeaths, ...zkPauses, ...zkCuts)}`,
        figure`With ${formatCount(common(manyShort, ({ workload }) => workload.topicPartitions!))} partitions`,
        figure`stopped writes for ${formatSpan(withElection.map(({ outage }) => outage.ms))}`,
        figure`followed a pause of ${formatDuration(worst.lengthMs)}`,
        figure`stopped writes for ${formatDuration(tolerated.outage.ms)}.`,
        figure`${method(manyShort, manyDefault)}`,
        figure`${total(jitter, hasElection)} of the runs had an election`,
        figure`${methodWithoutProbe(jitter)}`,
      ],
      settings: ['two thirds of the timeout'],
      parameters: ['session timeout of 3 s', 'up to 540 ms late'],
    };
  },

  'Controllers and ZooKeeper'() {
    const kraft = select(repeats, 'kill-controller', { mode: 'kraft', kafka: '3.9.2' });
    const zk = select(repeats, 'zk-controller-killed');
    const elected: Read = ({ controllers }) => controllers.electedMs;
    const blocked = select(repeats, 'zk-majority-down-administered');
    const [before, after] = [['3.9.2'], ['4.3.1', '4.4.0']].map((versions) =>
      versions.flatMap((kafka) => select(repeats, 'voter-returns', { kafka })),
    ) as [Run[], Run[]];
    const deposed = (runs: Run[]) =>
      `${total(runs, ({ controllers }) => Math.sign(controllers.changes!))} of ${countRuns(runs)}`;
    return {
      figures: [
        figure`by default | ${median(kraft, elected)} |`,
        figure`is a broker | ${median(zk, elected)} |`,
        figure`${methodWithoutProbe(kraft, zk)}`,
        figure`its partitions accepted no writes for ${range(blocked, writes)}`,
        figure`${method(blocked)}`,
        figure`in ${deposed(before)} on Kafka ${common(before, ({ kafkaVersion }) => kafkaVersion)}, and in ${deposed(after)} on the newer versions`,
        figure`${methodWithoutProbe([...before, ...after])}`,
      ],
      versions: ['Kafka 4, a controller'],
      settings: ['`controller.quorum.fetch.timeout.ms`, 2 s', '8 by default'],
      parameters: ['two requests per second during a ZooKeeper outage of 15 s'],
    };
  },

  Zones() {
    const inModes = (experiment: string) =>
      (['kraft', 'zk'] as const).map((mode) => select('machines', experiment, { mode }));
    const [zoneLost, twoAndAHalf, racksIgnored, badlySpread] = [
      inModes('zone-lost'),
      inModes('two-and-a-half-zones'),
      inModes('racks-ignored'),
      inModes('zones-badly-spread'),
    ];
    const all = [...zoneLost, ...twoAndAHalf, ...racksIgnored, ...badlySpread];
    const [kraft, zk] = (['kraft', 'zk'] as const).map((mode) =>
      select('unavailable', 'zone-cut-off', { mode }),
    ) as [Run[], Run[]];
    const patient = inModes('zone-cut-off').flat();
    const writesIn =
      (zone: string): Read =>
      ({ zones }) =>
        zones[zone]?.produce.longestMs;
    return {
      figures: [
        figure`(\`zone-lost\`) | ${cells(zoneLost, medianAndRange)} |`,
        figure`(\`two-and-a-half-zones\`) | ${cells(twoAndAHalf, medianAndRange)} |`,
        figure`(\`racks-ignored\`) | ${cells(racksIgnored, medianAndRange)} |`,
        figure`(\`zones-badly-spread\`) | ${cells(badlySpread, medianAndRange)} |`,
        figure`${method(...all)}`,
        figure`records, ${total(all.flat(), lost)} were lost`,
        figure`could not write for ${range([...kraft, ...zk], writesIn('a'))}`,
        figure`timeout of ${probeTimeout(patient)}, clients in the other zones wrote again after ${range(patient, writesIn('b'))}`,
        figure`With ${probeTimeout([...kraft, ...zk])}, it took ${median(kraft, writesIn('b'))} in KRaft, and ${median(zk, writesIn('b'))} with ZooKeeper`,
        figure`${methodWithoutProbe(kraft, zk)}`,
      ],
      parameters: [
        'one of three zones dies',
        'one of two zones with brokers dies',
        'the topic has four replicas',
        'a zone with two of four brokers dies',
        'two of three voters',
        'restarted after 40 s',
        'cut of 40 s',
      ],
    };
  },

  Disks() {
    const selectDisk = (node: string, delay: number | 'stall', mode: 'kraft' | 'zk' = 'kraft') =>
      select('machines', `slow-disk-${node}`, { mode, set: [`fault:delayMs=${delay}`] });
    const delaysMs = [20, 100, 200, 500, 2000, 5000];
    const slow = delaysMs.map((ms) => selectDisk('leader', ms));
    const latency: Read = ({ latencyMs }) => latencyMs.during?.p50;
    const [leader, follower] = ['leader', 'follower'].map((node) => [
      selectDisk(node, 'stall'),
      selectDisk(node, 'stall', 'zk'),
    ]) as [Run[][], Run[][]];
    const brokers = [...leader, ...follower];
    const stalled = select('machines', 'stalled-disk');
    const otherPartitions = stalled.flatMap(({ produce }) =>
      produce.partitions.slice(1).map(({ longestMs }) => longestMs!),
    );
    const afterStallMs = readAll(
      stalled,
      ({ produce, faults }) => produce.longestMs! - (faults[0]!.healedAtMs! - faults[0]!.injectedAtMs),
    );
    const controller = select('machines', 'slow-disk-controller', { mode: 'kraft' });
    return {
      figures: [
        figure`| delay of each write and flush on the leader's disk | ${cells(delaysMs, formatDuration)} |`,
        figure`| median latency of a write | ${cells(slow, (runs) => median(runs, latency))} |`,
        figure`| writes unavailable | ${cells(slow, (runs) => median(runs, writes))} |`,
        figure`${method(...slow)}`,
        figure`unavailable for ${range(leader.flat(), writes)} if the broker was the leader, and for ${range(follower.flat(), writes)} if it was a follower`,
        figure`${method(...brokers)}`,
        figure`accepted writes again after ${formatSpan(otherPartitions)}`,
        figure`for at least another ${formatDuration(Math.min(...afterStallMs))}`,
        figure`${method(stalled)}`,
        figure`elected a new leader after ${range(controller, ({ controllers }) => controllers.electedMs)}`,
        figure`requests were unavailable for ${range(controller, admin)}, and writes for at most ${longest(controller, writes)}`,
        figure`${method(controller)}`,
      ],
      settings: ['30 s by default'],
      parameters: ['slow for 20 s', 'stalled completely for 20 s', 'stall of 60 s', 'stall of 20 s, admin'],
    };
  },
};
