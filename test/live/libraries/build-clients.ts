/**
 * Has a library build its real clients from the advice, without a broker. services/build-LIBRARY reads a file
 * with lines of the form "producer settings|consumer settings", and prints "ok" or an error for each line.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { captureCommand } from '../../../src/base/run-command.ts';
import { type Advice, advise, listAdvisedSettings } from '../../../src/judge/timeouts/advise.ts';
import { findNewGroupProtocol } from '../../../src/judge/timeouts/group-protocol.ts';
import { hasTransactions } from '../../../src/judge/timeouts/situation.ts';
import { formatValue, type ServiceLibrary } from '../../../src/model/cluster/libraries/index.ts';
import { generateSituations } from '../../judge/timeouts/situations.ts';

export interface Release {
  library: ServiceLibrary;
  version: string;
  /** Limits the situations to the classic group protocol, without transactions or idempotence. */
  isBasic?: true;
  /** It is older than the advice assumes of an unknown version, so a run must have shown its version. */
  needsRun?: true;
}

/** How a library names itself to the brokers, and how a team turns on its features. */
interface Spelling {
  software?: string;
  transactions?: string;
  consumerProtocol?: string;
}

const java: Spelling = {
  software: 'apache-kafka-java',
  transactions: 'transactional.id=billing',
  consumerProtocol: 'group.protocol=consumer',
};

const spellings: Record<ServiceLibrary, Spelling> = {
  java,
  spring: java,
  librdkafka: { ...java, software: 'confluent-kafka-python' },
  kafkajs: { transactions: 'transactionalId="billing";idempotent=true' },
  platformatic: {
    software: 'platformatic-kafka',
    transactions: 'transactionalId="billing";idempotent=true',
    consumerProtocol: 'groupProtocol="consumer"',
  },
  'kafka-python': { software: 'kafka-python', transactions: 'transactional_id=billing' },
  aiokafka: { transactions: 'transactional_id=billing' },
  sarama: {
    software: 'sarama',
    transactions:
      'Producer.Transaction.ID="billing";Producer.Idempotent=true;Producer.RequiredAcks=-1;Net.MaxOpenRequests=1',
  },
  'franz-go': { software: 'kgo', transactions: 'TransactionalID="billing"' },
  'kafka-go': {},
};

/** @param command starts the release's program of services/ */
export async function expectAccepted(release: Release, command: string, count: number): Promise<void> {
  const all = await listAdvice(release, count);
  expect(all).toHaveLength(count);
  const lines = all.flatMap((advice) => formatClients(advice, release.library));
  const folder = mkdtempSync(join(tmpdir(), 'advised-clients-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'clients.txt'), `${lines.join('\n')}\n`);
  const env = { ...process.env, KAFKA_BOOTSTRAP_SERVERS: '127.0.0.1:1' };
  const { stdout, stderr } = await captureCommand(['sh', '-c', `exec ${command} clients.txt`], {
    cwd: folder,
    env,
  });
  const answers = stdout.split('\n').slice(0, -1);
  expect(answers.flatMap((answer, i) => (answer === 'ok' ? [] : `${answer}: ${lines[i]}`))).toEqual([]);
  expect(answers, stderr).toHaveLength(lines.length);
  // Empty advice would be accepted, too.
  expect(new Set(lines).size).toBeGreaterThan(count / 5);
}

/** Where a run has seen the service, its requests show the version, and some producers have acks=1. */
async function listAdvice(
  { library, version, isBasic, needsRun }: Release,
  count: number,
): Promise<Advice[]> {
  const { software } = spellings[library];
  return (await generateSituations(6 * count, { libraries: [library] }))
    .filter(({ team, protocol }) => !isBasic || (protocol === 'classic' && team.transactions !== 'own'))
    .filter(({ team }) => !needsRun || team.serviceClients)
    .slice(0, count)
    .flatMap(({ team, maxOutageMs }, index) => {
      const serviceClients = team.serviceClients?.map((client) => ({
        ...client,
        ...(software && { software, version }),
        ...(isBasic && { isIdempotent: false }),
        ...(!client.isIdempotent && index % 2 === 0 && { acks: 1 }),
      }));
      return advise({ ...team, serviceClients }, maxOutageMs);
    });
}

/** A team that may have transactions gets further settings, which only such a producer takes. */
function formatClients({ situation, changes }: Advice, library: ServiceLibrary): string[] {
  const { transactions, consumerProtocol } = spellings[library];
  const present = listAdvisedSettings(situation)
    .filter(({ current, byDefault, isDerived }) => current !== byDefault && !isDerived)
    .map((found) => ({ ...found, value: found.current }));
  const format = (role: string, isTransactional: boolean): string[] =>
    [...present, ...changes]
      .filter(
        (each) => each.role === role && !each.isOfStreams && (isTransactional || !each.isForTransactions),
      )
      .map(({ name, key, value }) => `${name}=${formatValue(situation.library, key, value)}`);
  const lingerMs = situation.settings.producer?.['linger.ms'];
  const own = [
    lingerMs && library !== 'kafkajs' && `linger.ms=${lingerMs}`,
    library === 'aiokafka' && situation.seen?.producer?.acks === 1 && 'acks=1',
    library === 'sarama' && situation.seen?.producer?.acks === -1 && 'Producer.RequiredAcks=-1',
  ];
  const reading = [
    findNewGroupProtocol(situation) === 'consumer' && consumerProtocol,
    ...format('consumer', false),
  ];
  const kinds = hasTransactions(situation) ? [true] : [false];
  if (!kinds[0] && changes.some(({ isForTransactions }) => isForTransactions)) kinds.push(true);
  return kinds.map((isTransactional) =>
    [[...own, isTransactional && transactions, ...format('producer', isTransactional)], reading]
      .map((pairs) => pairs.filter(Boolean).join(';'))
      .join('|'),
  );
}
