/** Seeded situations for the tests in which Kafka and the client libraries must accept the advice. */
import * as fc from 'fast-check';
import type { Team } from '../../../src/judge/timeouts/team.ts';
import {
  readsClientFile,
  type ServiceLibrary,
  serviceLibraries,
} from '../../../src/model/cluster/libraries/index.ts';
import type { ServiceClient } from '../../../src/model/cluster/libraries/service-client.ts';
import {
  compareVersions,
  explainUnsupported,
  kafkaReleases,
  standingModes,
} from '../../../src/model/cluster/mode.ts';
import { mergeSettings, parseSettings } from '../../../src/model/cluster/settings.ts';

export type GroupProtocol = 'classic' | 'consumer' | 'streams';

/** `advise(team, maxOutageMs)` returns its advice. Kafka and the library accept the team's present values. */
export interface GeneratedSituation {
  team: Team;
  maxOutageMs: number;
  library: ServiceLibrary;
  protocol: GroupProtocol;
}

export interface Choices {
  /** Default: all ten. */
  libraries?: readonly ServiceLibrary[];
  /** Default: all that kafka-chaos supports. */
  kafkaVersions?: readonly string[];
}

/** The same arguments give the same situations, unless PROPERTY_SEED is set. */
export function generateSituations(
  count: number,
  { libraries = serviceLibraries, kafkaVersions = kafkaReleases }: Choices = {},
): Promise<GeneratedSituation[]> {
  const situations = fc
    .tuple(fc.constantFrom(...libraries), fc.constantFrom(...kafkaVersions))
    .chain(([library, kafkaVersion]) =>
      fc
        .constantFrom(...listProtocols(library, kafkaVersion))
        .chain((protocol) => generateSituation(library, kafkaVersion, protocol)),
    );
  return fc.sample(fc.noBias(situations), { numRuns: count, seed: Number(process.env.PROPERTY_SEED ?? 1) });
}

function listProtocols(library: ServiceLibrary, kafkaVersion: string): GroupProtocol[] {
  const protocols: GroupProtocol[] = ['classic'];
  const isJava = library === 'java' || library === 'spring';
  const hasConsumerProtocol = isJava || ['librdkafka', 'franz-go', 'platformatic'].includes(library);
  if (hasConsumerProtocol && compareVersions(kafkaVersion, '4.0') >= 0) protocols.push('consumer');
  if (isJava && compareVersions(kafkaVersion, '4.2') >= 0) protocols.push('streams');
  return protocols;
}

function generateSituation(
  library: ServiceLibrary,
  kafkaVersion: string,
  protocol: GroupProtocol,
): fc.Arbitrary<GeneratedSituation> {
  const isJava = library === 'java' || library === 'spring';
  const hasFile = isJava || readsClientFile(library);
  const transactions: Team['transactions'][] = [undefined, 'none'];
  if (protocol !== 'streams' && library !== 'kafka-go') transactions.push('own');
  if (protocol !== 'consumer' && isJava) transactions.push('streams');
  return fc
    .record({
      mode: fc.constantFrom(...standingModes.filter((mode) => !explainUnsupported(mode, kafkaVersion))),
      transactions: fc.constantFrom(...transactions),
      pauseMs: fc.constantFrom(200, 1_000, 2_000, 2_000, 5_000, 12_000, 30_000),
      maxOutageMs: fc.constantFrom(1, 10, 15, 20, 25, 30, 45, 60, 120).map((seconds) => seconds * 1_000),
      isManaged: fc.constantFrom(false, false, false, true),
      hasZones: fc.boolean(),
      // Only the requests of a run show the protocol of a library that has no client file.
      isSeen: hasFile || protocol === 'classic' ? fc.boolean() : fc.constant(true),
      ofCluster: chooseValues(clusterValues),
      ofGroups: chooseValues(listGroupValues(protocol)),
      ofClients: chooseValues(hasFile ? listClientValues(protocol) : []),
    })
    .map(({ maxOutageMs, isSeen, ofCluster, ofGroups, ofClients, ...traits }) => {
      const written = [...ofCluster, ...ofGroups, ...ofClients];
      if (!isSeen && protocol !== 'classic') written.push(`consumer:group.protocol=${protocol}`);
      const team: Team = {
        ...traits,
        kafkaVersion,
        settings: mergeSettings(
          parseSettings(written),
          parseSettings(ofCluster.length % 2 === 0 ? [] : modeValues[traits.mode]),
        ),
        clients: [],
        hasService: true,
        hasSafeMinIsr: true,
        hasClientFile: ofClients.length > 0,
        serviceClient: library,
      };
      if (isSeen) team.serviceClients = [describeRequests(team, protocol)];
      return { team, maxOutageMs, library, protocol };
    });
}

/** Each inner list has alternatives. The settings of one alternative are valid only together. */
type Alternatives = readonly (readonly string[])[];

const chooseValues = (all: Alternatives): fc.Arbitrary<string[]> =>
  fc
    .tuple(...all.map((alternatives) => fc.option(fc.constantFrom(...alternatives), { freq: 2 })))
    .map((chosen) => chosen.flatMap((each) => each?.split(' ') ?? []));

const clusterValues: Alternatives = [
  ['broker:replica.lag.time.max.ms=10000', 'broker:replica.lag.time.max.ms=60000'],
  ['broker:replica.fetch.wait.max.ms=5000'],
  ['broker:request.timeout.ms=60000', 'broker:socket.connection.setup.timeout.ms=20000'],
  ['broker:transaction.max.timeout.ms=60000'],
];

const modeValues: Record<Team['mode'], string[]> = {
  zk: ['broker:zookeeper.session.timeout.ms=30000', 'zookeeper:tickTime=3000'],
  kraft: ['controller:broker.session.timeout.ms=18000', 'broker:broker.heartbeat.interval.ms=4000'],
  'kraft-combined': [
    'broker:broker.session.timeout.ms=18000',
    'broker:controller.quorum.fetch.timeout.ms=5000',
  ],
};

function listGroupValues(protocol: GroupProtocol): Alternatives {
  if (protocol === 'classic')
    return [['broker:group.min.session.timeout.ms=10000'], ['broker:group.max.session.timeout.ms=60000']];
  const group = `broker:group.${protocol}`;
  return [
    [
      `${group}.session.timeout.ms=60000`,
      `${group}.session.timeout.ms=30000 ${group}.min.session.timeout.ms=30000`,
      `${group}.session.timeout.ms=120000 ${group}.max.session.timeout.ms=120000`,
      `${group}.session.timeout.ms=16000 ${group}.min.session.timeout.ms=16000 ${group}.max.session.timeout.ms=16000`,
    ],
    [
      `${group}.heartbeat.interval.ms=10000`,
      `${group}.heartbeat.interval.ms=2000 ${group}.min.heartbeat.interval.ms=2000`,
    ],
  ];
}

const listClientValues = (protocol: GroupProtocol): Alternatives => [
  [
    'producer:request.timeout.ms=5000 producer:delivery.timeout.ms=10000',
    'producer:request.timeout.ms=2000 producer:delivery.timeout.ms=3000',
    'producer:request.timeout.ms=50000',
  ],
  ['producer:linger.ms=100'],
  ['producer:retries=3', 'producer:retry.backoff.ms=2000'],
  ['consumer:fetch.max.wait.ms=3000', 'consumer:request.timeout.ms=60000'],
  ['consumer:max.poll.interval.ms=600000'],
  ...(protocol === 'classic'
    ? [
        [
          'consumer:session.timeout.ms=10000',
          'consumer:session.timeout.ms=60000 consumer:heartbeat.interval.ms=20000',
        ],
      ]
    : []),
];

/** What a run would have seen of a client with the team's values. */
function describeRequests({ settings, transactions }: Team, protocol: GroupProtocol): ServiceClient {
  const read = (name: string, byDefault: number): number => Number(settings.consumer?.[name] ?? byDefault);
  return {
    clientId: 'orders',
    group: 'orders',
    groupProtocol: protocol,
    ...(protocol === 'classic' && { sessionMs: read('session.timeout.ms', 30_000) }),
    fetchWaitMs: read('fetch.max.wait.ms', 500),
    acks: -1,
    isIdempotent: transactions !== 'none',
    ...(transactions === 'own' && { transactionMs: 60_000 }),
    ...(transactions === 'streams' && { transactionMs: 10_000 }),
  };
}
