/** The numbers in the sections about deployments, and about Go and Spring. */

import { formatCount } from '../../../src/base/text/words.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { serviceLibraries } from '../../../src/model/cluster/libraries/index.ts';
import { experiments } from '../../live/libraries/expected.ts';
import {
  cells,
  countRuns,
  groupWait,
  longest,
  median,
  method,
  methodWithoutProbe,
  type Read,
  range,
  select,
  total,
  writes,
} from '../stored-runs.ts';
import { figure, type Traces } from '../trace.ts';
import { duplicatedBy, failedIn, lostBy, writesOf } from './clients.ts';

const silence: Read = ({ service }) => service?.silenceMs;
const outage: Read = ({ service }) => Math.max(service!.silenceMs, service!.slowestMs ?? 0);
const moved: Read = ({ service }) => service?.group?.movedMs;
const kept: Read = ({ service }) => service?.group?.keptMs;
const rebalances: Read = ({ service }) => service?.group?.rebalances;
const duplicated: Read = ({ service }) => service?.duplicated;
const lost: Read = ({ service }) => service?.lost;

const session = (ms: number) => `consumer:session.timeout.ms=${ms}`;
const assignor = (name: string) =>
  `consumer:partition.assignment.strategy=org.apache.kafka.clients.consumer.${name}Assignor`;
const newProtocol = 'consumer:group.protocol=consumer';

/** The sweep of each row, and its settings. */
const kindsOfGroups: [label: string, sweep: string, set: (sessionMs: number) => string[]][] = [
  ['eager', 'classic', (ms) => [session(ms), assignor('Range')]],
  ['cooperative', 'classic', (ms) => [session(ms), assignor('CooperativeSticky')]],
  ['static', 'static', (ms) => [session(ms), 'consumer:group.instance.id=billing']],
  [
    'KIP-848',
    'kip848',
    (ms) => [
      `broker:group.consumer.session.timeout.ms=${ms}`,
      'broker:group.consumer.min.session.timeout.ms=10000',
      newProtocol,
    ],
  ],
];

export const applicationTraces: Traces = {
  'The default timeouts of client libraries'() {
    const samples: Run[][] = [];
    const remedied: Run[] = [];
    const table = serviceLibraries.map((library) => {
      const outages = cells(experiments, (experiment) => {
        const before = select(`libraries/${library}/defaults`, experiment);
        const after =
          before[0]!.outcome === 'failed' ? [select(`libraries/${library}/remedied`, experiment)] : [];
        samples.push(before, ...after);
        remedied.push(...after.flat());
        return [before, ...after].map((runs) => longest(runs, outage)).join(' → ');
      });
      return `| ${library} | ${outages} |`;
    });
    const passed = remedied.filter(({ outcome }) => outcome === 'passed');
    return {
      figures: [
        figure`${table.join('\n')}`,
        figure`${methodWithoutProbe(...samples)}`,
        figure`${passed.length} of these ${countRuns(remedied)} passed. Of all inputs, ${total(samples.flat(), lost)} were lost`,
      ],
      versions: [
        'kafka-clients 4.4.0, Spring Boot 4.2.1, confluent-kafka 2.16.2, kafkajs 2.2.4, @platformatic/kafka 2.15.0',
        'kafka-python 3.0.13, aiokafka 0.15.0, sarama 1.62.0, franz-go 1.22.5 and kafka-go 0.4.51',
      ],
      parameters: ['limit of 30 s', 'after about 90 s'],
    };
  },

  'New partitions': () => ({ versions: ['version 2.15.0'] }),

  'Deployments and crashes'() {
    const rows = kindsOfGroups.flatMap(([label, sweep, set]) =>
      [10_000, 45_000].map((ms) => ({
        label: `${label} | ${ms / 1_000} s`,
        deployments: select(`groups/deploy-${sweep}`, 'service-rolling-deploy', { set: set(ms) }),
        crashes: select(`groups/crash-${sweep}`, 'service-instance-crashes', { set: set(ms) }),
      })),
    );
    const table = rows.map(
      ({ label, deployments, crashes }) =>
        `| ${label} | ${range(deployments, moved)} | ${median(deployments, kept)} | ${range(deployments, rebalances, formatCount)} | ${range(crashes, silence)} |`,
    );
    const allDeployments = rows.flatMap(({ deployments }) => deployments);
    const samples = rows.flatMap(({ deployments, crashes }) => [deployments, crashes]);
    return {
      figures: [
        figure`${table.join('\n')}`,
        figure`${methodWithoutProbe(...samples)}`,
        figure`Of all inputs, ${total(samples.flat(), lost)} were lost. The ${countRuns(allDeployments)} with a deployment duplicated ${total(allDeployments, duplicated)}`,
      ],
      settings: ['every 3 s', 'every 5 s', 'default of 45 s'],
      parameters: ['replaces four instances', 'one of two instances'],
    };
  },

  'Go and Spring'() {
    const programs = ['franz_go', 'sarama', 'kafka_go', 'spring'];
    const failures = [
      'kill-leader',
      'stop-leader',
      'frozen-leader',
      'clients-cut-off',
      'group-coordinator-killed',
      'rolling-restart',
      'not-enough-replicas',
    ].map((name) => select('go-and-spring/clients', name));
    const [killed, stopped, frozen, cutOff, coordinator, restart] = failures;
    const producerCells = (runs: Run[]) =>
      cells([writes, ...programs.map(writesOf)], (read) => longest(runs, read));
    const groupCells = (runs: Run[]) => cells(programs, (name) => longest(runs, groupWait(name)));
    const totals = (read: (program: string) => Read) =>
      cells(programs, (name) => total(failures.flat(), read(name)));

    const [stopping, retrying] = ['spring', 'spring-retry'].map((folder) =>
      ['service-loses-permission', 'service-wrong-password'].flatMap((experiment) =>
        select(`go-and-spring/${folder}`, experiment, { set: [session(10_000)] }),
      ),
    ) as [Run[], Run[]];
    const stuck = stopping.filter(({ service }) => service!.state === 'stuck');
    const aborted = select('go-and-spring/aborted-inputs', 'none');
    return {
      figures: [
        figure`| the leader dies | ${producerCells(killed!)} |`,
        figure`| the leader shuts down | ${producerCells(stopped!)} |`,
        figure`| the leader hangs | ${producerCells(frozen!)} |`,
        figure`| clients lose all packets | ${producerCells(cutOff!)} |`,
        figure`| rolling restart | ${producerCells(restart!)} |`,
        figure`| the partition leader hangs | ${groupCells(frozen!)} |`,
        figure`| after clients have lost all packets | ${groupCells(cutOff!)} |`,
        figure`| the group coordinator dies | ${groupCells(coordinator!)} |`,
        figure`| acknowledged, but lost | ${totals(lostBy)} |`,
        figure`| written twice | ${totals(duplicatedBy)} |`,
        figure`| failed after the last retry | ${totals(failedIn)} |`,
        figure`${method(...failures)}`,
        figure`It was stuck in ${stuck.length} of ${countRuns(stopping)}`,
        figure`${methodWithoutProbe(stopping, retrying)}`,
        figure`it passed ${retrying.filter(({ outcome }) => outcome === 'passed').length} of these ${countRuns(retrying)}`,
        figure`processed ${total(aborted, ({ service }) => service?.aborted)} inputs of an aborted`,
        figure`${methodWithoutProbe(aborted)}`,
      ],
      versions: ['franz-go 1.22.4, sarama 1.62.0, kafka-go 0.4.51 and Spring Boot 4.2.1'],
      settings: ['only 3 times, 100 ms apart'],
      parameters: ['differences below 2 s', 'lasts 10 s'],
    };
  },
};
