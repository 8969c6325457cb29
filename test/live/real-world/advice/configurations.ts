/** The configurations that a team has after it has applied some changes. */
import type { Change } from '../../../../src/judge/timeouts/change.ts';
import { formatValue } from '../../../../src/model/cluster/libraries/index.ts';
import { mergeSettings, type Settings } from '../../../../src/model/cluster/settings.ts';
import type { GeneratedSituation } from '../../../judge/timeouts/situations.ts';
import type { Configuration } from './ask-kafka.ts';

/** By the role that reads them. Kafka has no class for the settings of ZooKeeper, or of other libraries. */
export type Configurations = Partial<Record<Change['role'], Configuration>>;

export const isOfKafka = ({ role, library = 'java' }: Change): boolean =>
  role !== 'zookeeper' && library === 'java';

export function applyChanges(situation: GeneratedSituation, changes: readonly Change[]): Configurations {
  const { team, library } = situation;
  const { ofStreams = [], ofRoles = [] } = Object.groupBy(changes.filter(isOfKafka), ({ isOfStreams }) =>
    isOfStreams ? 'ofStreams' : 'ofRoles',
  );
  const settings = ofRoles
    .map(({ role, library, key, name, value }) => ({ [role]: { [name]: formatValue(library, key, value) } }))
    .reduce<Settings>(mergeSettings, team.settings);
  const nodes = configureNodes(situation, settings);
  if (library !== 'java' && library !== 'spring') return nodes;
  const isStreams = situation.protocol === 'streams' || team.transactions === 'streams';
  return {
    ...nodes,
    ...(isStreams ? configureStreams(situation, settings, ofStreams) : configureClients(situation, settings)),
  };
}

function configureNodes({ team: { mode } }: GeneratedSituation, settings: Settings): Configurations {
  const createNode = (role: 'broker' | 'controller', own: Configuration['settings']): Configurations => ({
    [role]: { kind: 'node', settings: { ...own, ...settings[role] } },
  });
  if (mode === 'zk') return createNode('broker', { 'zookeeper.connect': 'localhost:2181' });
  const [client, quorum] = ['PLAINTEXT://localhost:9092', 'CONTROLLER://localhost:9093'];
  const inKRaft = (roles: string, id: string, listeners: string): Configuration['settings'] => ({
    'process.roles': roles,
    'node.id': id,
    listeners,
    'controller.listener.names': 'CONTROLLER',
    'controller.quorum.voters': '1@localhost:9093',
  });
  if (mode === 'kraft-combined')
    return createNode('broker', inKRaft('broker,controller', '1', `${client},${quorum}`));
  return {
    ...createNode('broker', inKRaft('broker', '2', client)),
    ...createNode('controller', inKRaft('controller', '1', quorum)),
  };
}

function configureClients({ team, protocol }: GeneratedSituation, settings: Settings): Configurations {
  const transactions = team.transactions === 'own' ? { 'transactional.id': 'billing' } : {};
  const group = { 'group.id': 'billing', 'group.protocol': protocol };
  return {
    producer: { kind: 'producer', settings: { ...transactions, ...settings.producer } },
    consumer: { kind: 'consumer', settings: { ...group, ...settings.consumer } },
  };
}

function configureStreams(
  { team, protocol }: GeneratedSituation,
  { producer = {}, consumer: { 'group.protocol': _, ...consumer } = {} }: Settings,
  ownChanges: readonly Change[],
): Configurations {
  const settings = Object.fromEntries([
    ['application.id', 'billing'],
    ['group.protocol', protocol],
    ['processing.guarantee', team.transactions === 'streams' ? 'exactly_once_v2' : 'at_least_once'],
    ...ownChanges.map(({ name, value }) => [name, `${value}`]),
    ...Object.entries(producer).map(([name, value]) => [`producer.${name}`, value]),
    ...Object.entries(consumer).map(([name, value]) => [`consumer.${name}`, value]),
  ]);
  return { producer: { kind: 'streams', settings }, consumer: { kind: 'streams', settings } };
}
