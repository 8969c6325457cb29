/** The numbers in the sections about deployments, and about Go and Spring. */
import { formatCount } from '../../../src/text/words.ts';
import { countRuns, median, methodWithoutProbe, type Read, range, select, total } from '../stored-runs.ts';
import { figure, type Traces } from '../trace.ts';

const silence: Read = ({ pipeline }) => pipeline?.silenceMs;
const moved: Read = ({ pipeline }) => pipeline?.group?.movedMs;
const kept: Read = ({ pipeline }) => pipeline?.group?.keptMs;
const rebalances: Read = ({ pipeline }) => pipeline?.group?.rebalances;
const duplicated: Read = ({ pipeline }) => pipeline?.duplicated;
const lost: Read = ({ pipeline }) => pipeline?.lost;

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
  'Deployments and crashes'() {
    const rows = kindsOfGroups.flatMap(([label, sweep, set]) =>
      [10_000, 45_000].map((ms) => ({
        label: `${label} | ${ms / 1_000} s`,
        deployments: select(`groups/deploy-${sweep}`, 'app-rolling-deploy', { set: set(ms) }),
        crashes: select(`groups/crash-${sweep}`, 'app-crashes', { set: set(ms) }),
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
      parameters: ['replaces four instances', 'one of two instances', 'such as 10 s'],
    };
  },
};
