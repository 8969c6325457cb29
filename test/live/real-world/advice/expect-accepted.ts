/** Checks advice on timeouts with the configuration classes of a Kafka release. */
import { expect } from 'vitest';
import { advise, mergeLibraries } from '../../../../src/judge/timeouts/advise.ts';
import type { Change } from '../../../../src/judge/timeouts/change.ts';
import { selectChanges, selectServiceChanges } from '../../../../src/judge/timeouts/select-changes.ts';
import { type GeneratedSituation, generateSituations } from '../../../judge/timeouts/situations.ts';
import { type Answer, askKafka, type Configuration } from './ask-kafka.ts';
import { applyChanges, type Configurations, isOfKafka } from './configurations.ts';

/** Half of the situations have a Java client, because only its classes can be asked about clients. */
export async function expectAccepted(version: string, count: number): Promise<void> {
  const kafkaVersions = [version];
  const situations = [
    ...(await generateSituations(count / 2, { kafkaVersions })),
    ...(await generateSituations(count / 2, { kafkaVersions, libraries: ['java'] })),
  ].map(addTestClient);
  const cases = situations.flatMap((situation) =>
    listAdvice(situation).map((changes) => ({
      situation,
      changes,
      configurations: applyChanges(situation, changes),
    })),
  );
  const ask = await askKafka(
    version,
    cases.flatMap(({ configurations }) => Object.values(configurations)),
  );
  const failures = cases.flatMap(({ situation, changes, configurations }) =>
    [
      ...listRefusals(configurations, ask),
      ...changes.flatMap((change) => explainNoEffect(change, situation, configurations, ask) ?? []),
    ].map((problem) => ({ problem, changes: changes.map(formatChange).join(' '), situation })),
  );
  // A problem is the same whatever its values are.
  const distinct = new Map(failures.map((each) => [each.problem.replaceAll(/\d+/g, ''), each]));
  expect([...distinct.values()].map((each) => JSON.stringify(each))).toEqual([]);
  expect(cases.flatMap(({ changes }) => changes).length).toBeGreaterThan(10 * count);
}

const formatChange = ({ role, name, value }: Change): string => `${role}:${name}=${value}`;

/** The brokers of some teams must suit a second set of values. */
const addTestClient = (situation: GeneratedSituation, index: number): GeneratedSituation =>
  index % 3 === 0 ? { ...situation, team: { ...situation.team, clients: ['java'] } } : situation;

/** No change, all that `recommend` prints, and each part that a night can print after one failure. */
function listAdvice({ team, maxOutageMs }: GeneratedSituation): Change[][] {
  const all = advise(team, maxOutageMs);
  const parts = all.flatMap((advice) =>
    advice.outages.flatMap((outage) => [
      selectChanges(advice, [outage]),
      selectServiceChanges(advice, [outage]),
    ]),
  );
  return [[], mergeLibraries(all.flatMap(({ changes }) => changes)), ...parts];
}

type Ask = (configuration: Configuration) => Answer;

function listRefusals(configurations: Configurations, ask: Ask): string[] {
  const refusals = Object.values(configurations).flatMap((each) => ask(each).refusal ?? []);
  const { broker, producer, consumer } = configurations;
  if (refusals.length > 0 || !producer || !consumer) return refusals;
  // Brokers check these values only when a client sends them.
  const checkLimit = (value: number, name: string): string[] => {
    const limit = ask(broker!).values[name]!;
    return (name.includes('.min.') ? value >= limit : value <= limit) ? [] : [`${name} excludes ${value}`];
  };
  const sessionMs = readValue('consumer', 'session.timeout.ms', consumer, ask)!;
  const transactionMs = readValue('producer', 'transaction.timeout.ms', producer, ask)!;
  const isClassic = consumer.settings['group.protocol'] === 'classic';
  return [
    ...(isClassic ? checkLimit(sessionMs, 'group.min.session.timeout.ms') : []),
    ...(isClassic ? checkLimit(sessionMs, 'group.max.session.timeout.ms') : []),
    ...checkLimit(transactionMs, 'transaction.max.timeout.ms'),
  ];
}

const readValue = (role: string, name: string, configuration: Configuration, ask: Ask): number | undefined =>
  ask(configuration).values[configuration.kind === 'streams' && role ? `${role}.${name}` : name];

function explainNoEffect(
  change: Change,
  { protocol }: GeneratedSituation,
  configurations: Configurations,
  ask: Ask,
): string | undefined {
  const { role, name, value, isOfStreams } = change;
  const configuration = configurations[role];
  if (!isOfKafka(change) || configuration === undefined || ask(configuration).refusal) return undefined;
  const ofProtocol = /^(session\.timeout|heartbeat\.interval)\.ms$/.test(name)
    ? 'classic'
    : /^group\.(consumer|streams)\./.exec(name)?.[1];
  if (ofProtocol && ofProtocol !== protocol) return `${name} has no effect with the protocol ${protocol}`;
  const effective = readValue(isOfStreams ? '' : role, name, configuration, ask);
  return effective === value ? undefined : `Kafka reads ${formatChange(change)} as ${effective}`;
}
