/**
 * The words for each cause of a service. What happened and what to do are the same for every library; the
 * tables in model/cluster/libraries add how the service's own library spells that.
 */

import { formatCount, formatDuration, pluralize } from '../../../base/text/words.ts';
import {
  type CodeRemedy,
  getLibrary,
  type identifyLibraries,
  spellInLibrary,
} from '../../../model/cluster/libraries/index.ts';
import type { Guarantee } from '../events.ts';
import type { Cause } from './cause.ts';

export type UsedLibraries = ReturnType<typeof identifyLibraries>;

export interface Explanation {
  /** A short imperative. */
  action: string;
  evidence: string;
  advice: string;
}

type Wording = Explanation & { remedies?: CodeRemedy[] };

const useTransactions =
  'Exactly-once needs transactions: commit the output and the offsets in one transaction, commit no offsets in any other way (such as auto commit), and read with isolation.level=read_committed. Give each instance (in kafkajs, each input partition) its own transactional.id, which stays the same after a restart. If duplicates are acceptable, use --expect at-least-once';

const askForValues =
  'Timeouts depend on each other, so "recommend" computes them together for your --max-outage.';

/** Correct commits fix these causes, but the next crash still duplicates records. */
const ofCommits: readonly Cause['kind'][] = [
  'early-commit',
  'no-commit-on-shutdown',
  'no-commit-on-rebalance',
];

export function explainCause(
  cause: Cause,
  expect: Guarantee = 'at-least-once',
  libraries: UsedLibraries = [],
): Explanation {
  const {
    action,
    evidence,
    advice: general,
    remedies = [],
  } = wording[cause.kind](cause, nameLibrary(libraries));
  const workarounds = cause.kind === 'needs-broker' && cause.api ? libraries.flatMap(avoidFirstBroker) : [];
  const advice = [general, ...spellRemedies(remedies, libraries), ...workarounds].join(' ');
  if (expect === 'at-least-once' || !ofCommits.includes(cause.kind)) return { action, evidence, advice };
  return {
    action: 'Use transactions',
    evidence,
    advice: `${useTransactions}, and do the following instead. ${advice}`,
  };
}

export const spellRemedies = (remedies: readonly CodeRemedy[], libraries: UsedLibraries): string[] => [
  ...new Set(libraries.flatMap(({ library }) => (library ? spellInLibrary(remedies, library) : []))),
];

const avoidFirstBroker = ({ library }: UsedLibraries[number]): string[] =>
  library ? [getLibrary(library).recovery?.avoidFirstBroker ?? []].flat() : [];

function nameLibrary([only, other]: UsedLibraries): string {
  if (only === undefined || other !== undefined) return 'your client library';
  return only.version ? `${only.name} (you have ${only.version})` : only.name;
}

const describeOffsets = ({ source, committedOffset = 0, outputOffset = 0 }: Cause): string =>
  `the group had committed offset ${formatCount(committedOffset)} of ${source}, and the output had reached offset ${formatCount(outputOffset)}`;

const describeRecord = ({ source, offset = 0 }: Cause): string =>
  `offset ${formatCount(offset)} of ${source}`;

const describeStay = ({ waitedMs = 0 }: Cause): string =>
  `stayed in the group for ${formatDuration(waitedMs)}, and its partitions waited for that long`;

const describeSession = ({ sessionMs }: Cause): string =>
  `the session timeout is ${sessionMs === undefined ? 'long' : formatDuration(sessionMs)}`;

const countInputs = ({ inputs = 0 }: Cause): string => pluralize(inputs, 'input');

const wordCommandLoss = (cause: Cause): Wording => ({
  action: 'Retry each input until Kafka has acknowledged its record',
  evidence: `${cause.source} lacks ${countInputs(cause)} for which the input command succeeded`,
  advice:
    'First check that the command exits with an error if its input is refused. The program that writes this topic must use acks=all, and must not skip a record that it could not send. If it already works this way, Kafka has lost the records: check min.insync.replicas and unclean.leader.election.enable of this topic.',
});

const wording: Record<Cause['kind'], (cause: Cause, library: string) => Wording> = {
  'early-answer': (cause) =>
    cause.isOfCommand
      ? wordCommandLoss(cause)
      : {
          action: 'Answer a request only after Kafka has acknowledged its record',
          evidence: `the API answers before Kafka has safely stored the record: ${cause.source} lacks ${countInputs(cause)} that got a 2xx status`,
          advice:
            'Answer only after Kafka has acknowledged the record with acks=all, and return an error status if the send fails. To accept requests while Kafka is unavailable, use a transactional outbox. If you have one, its publisher must not skip a row that it could not send. If your API already waits, Kafka has lost the records: check min.insync.replicas and unclean.leader.election.enable of this topic.',
        },
  'results-deleted': (cause) => ({
    action: 'Keep stored results across a restart',
    evidence: `the results of ${countInputs(cause)} were in the store, disappeared at once, and did not return`,
    advice:
      'Check whether the service recreates its tables when it starts (in Hibernate, drop-and-create or create-drop), and whether the store keeps its data only in memory.',
  }),
  'invalid-record': (cause) => ({
    action: 'Skip a record that cannot be parsed',
    evidence: cause.exits
      ? `the service crashed ${pluralize(cause.exits, 'time')} on the invalid record at ${describeRecord(cause)}`
      : `valid records are blocked or dropped together with the invalid record at ${describeRecord(cause)}`,
    advice:
      'Catch errors of parsing for each record, send the record to a dead-letter topic (--dead-letters) or skip it, and continue.',
    remedies: ['skip-invalid'],
  }),
  'swallowed-error': (cause) =>
    cause.dependencies
      ? {
          action: `Do not skip a record while ${cause.dependencies} is away`,
          evidence: `the service kept running while ${cause.dependencies} refused connections, and lost ${countInputs(cause)} of that time`,
          advice:
            'A connection error does not make a record invalid, even if a deserializer reports it. Retry, or exit without committing the offset.',
        }
      : {
          action: 'Do not ignore a failed write to the store',
          evidence: `the service skips a record when the write to its store fails: it kept running while the store was away, and lost ${countInputs(cause)} of that time`,
          advice: 'Retry the write until it succeeds, or exit without committing the offset.',
        },
  'commit-before-store': (cause) => ({
    action: 'Store the result first, and then commit its offset',
    evidence: `offsets are committed before the result is in the store: when an instance ended, ${cause.source === undefined ? `the store was away, and the next instance skipped ${countInputs(cause)}` : describeOffsets(cause)}`,
    advice: 'Commit an offset only after the store has confirmed the write.',
    remedies: ['commit-after-handling'],
  }),
  'early-commit': (cause) => ({
    action: 'Wait for each send before its offset is committed',
    evidence: cause.hasOpenWrite
      ? `the service committed offset ${formatCount(cause.committedOffset!)} of ${cause.source} before Kafka had acknowledged the output for offset ${formatCount(cause.outputOffset!)}, and then an instance ended`
      : `offsets are committed before the output is written: when an instance ended, ${describeOffsets(cause)}`,
    advice: 'Commit only after Kafka has acknowledged the output, and check every send for errors.',
    remedies: ['await-send', 'commit-after-handling'],
  }),
  'weak-acks': ({ acks }) => ({
    action: 'Write the output with acks=all',
    evidence: `the service writes with acks=${acks}, and a leader of its output was replaced after it had taken writes at the time of the loss`,
    advice: 'Only acks=all waits until the next leader has the record too.',
    remedies: ['acks-all'],
  }),
  'dropped-send': ({ broker, source, committedOffset = 0, outputOffset = 0, isReread }) => ({
    action: isReread ? 'Do not skip a record after a failed send' : 'Do not continue after a failed send',
    evidence: `while writes to ${broker} failed, the output for offset ${formatCount(outputOffset)} of ${source} was not written, but the service ${isReread ? 'fetched that record again' : 'kept running'} and committed offset ${formatCount(committedOffset)}`,
    advice: `${isReread ? 'If the service skips duplicates, let it remember a record only after Kafka has acknowledged the output. ' : ''}Check the result of every send. Retry a failed one, or exit without committing its offset.`,
    remedies: ['await-send', 'retry-send'],
  }),
  'skipped-after-commit-error': (cause) => ({
    action: 'Handle a record even if its commit fails',
    evidence: `the commit of the record at ${describeRecord(cause)} failed, and the service continued with the next record`,
    advice: 'Handle each record first, and commit it afterwards.',
    remedies: ['survive-failed-commit'],
  }),
  'skipped-offsets': (cause, library) =>
    cause.committedOffset! < 0 || cause.error
      ? {
          action: `Start at the earliest offset if the group has ${cause.error ? 'no valid one' : 'none'}`,
          evidence: `${cause.error ? 'the committed offset was out of range' : 'the group had no committed offset'}, and the consumer began at ${describeRecord(cause)}, after ${countInputs(cause)} that nobody had handled`,
          advice: cause.error
            ? 'Otherwise the service also skips the records that Kafka still has.'
            : 'A new partition never has a committed offset. If this one is not new, also check that the service commits.',
          remedies: ['start-at-earliest'],
        }
      : {
          action: 'Resume at the committed offset',
          evidence: `the group had committed offset ${formatCount(cause.committedOffset!)}, but the consumer resumed at ${describeRecord(cause)}`,
          advice: `Look for code or a setting that seeks when a partition is assigned. If there is none, try a newer version of ${library}.`,
        },
  'skipped-record': (cause) => ({
    action: 'Find where the service drops a record',
    evidence: `the service kept running, and committed past ${describeRecord(cause)}, which has no result`,
    advice: 'Search its log for the lost ids, and its code for an error that is only logged.',
  }),
  rewind: (cause, library) => ({
    action: 'Resume at the committed offset',
    evidence: `the group had committed offset ${formatCount(cause.committedOffset!)}, but the service went back to ${describeRecord(cause)}`,
    advice: `In production, that can repeat the whole topic. If your code does not seek, try a newer version of ${library}. If it is intended, give service.rewound a limit.`,
  }),
  'not-idempotent': (cause) => ({
    action: 'Make the write idempotent',
    evidence: `the write is not idempotent: ${countInputs(cause)} had more than one result`,
    advice:
      'Recognize the id of a record that was already handled, for example with a unique key and INSERT … ON CONFLICT DO NOTHING. If duplicates are acceptable, use --expect at-least-once.',
  }),
  'no-commit-on-shutdown': (cause) => ({
    action: 'Commit on shutdown',
    evidence: `offsets are not committed on shutdown: after an instance had received SIGTERM, ${describeOffsets(cause)}`,
    advice: 'On SIGTERM, finish the current records, flush the producer, commit, and close the consumer.',
    remedies: ['close-on-shutdown'],
  }),
  'no-commit-on-rebalance': (cause) => ({
    action: 'Commit when a partition is revoked',
    evidence: `offsets are not committed when a rebalance revokes a partition: ${describeOffsets(cause)}`,
    advice:
      'Flush the producer and commit in the callback for revoked partitions. Without such a callback, commit more often.',
    remedies: ['commit-on-revoke'],
  }),
  'crash-before-commit': (cause) => ({
    action: 'Use transactions',
    evidence: `an instance crashed between its output and its commit: ${describeOffsets(cause)}`,
    advice: `${useTransactions}.`,
  }),
  'retried-out-of-order': () => ({
    action: 'Keep retried writes in order',
    evidence:
      'writes of the output failed, and the producer is not idempotent, so later writes could overtake them',
    advice:
      'Send a record only after the previous one with its key was acknowledged, or send in order with an idempotent producer. If the order does not matter, use --any-order.',
    remedies: ['keep-order'],
  }),
  crashed: ({ exits = 0, api }) => ({
    action: 'Handle the error that ends the service',
    evidence: `the service exited by itself ${pluralize(exits, 'time')}${api ? `, just after a failed ${api} request` : ''}`,
    advice: 'Requests fail in every failover and restart of a broker, so retry them until Kafka is back.',
    remedies: api === 'Produce' ? ['retry-send'] : [],
  }),
  'slow-handler': () => ({
    action: 'Keep the consumer in its group while it handles records',
    evidence:
      'a consumer dropped out of the group although its instance was running, which is typical of a handler that is slower than max.poll.interval.ms, or of a process that gets too little CPU time',
    advice:
      'Handle fewer records between two polls, or allow more time between them. But if the log shows that the service closed its consumer after an error, fix that error instead.',
    remedies: ['slow-handler'],
  }),
  'consumer-stopped': ({ waitedMs }, library) => ({
    action: 'Restart the consumer when it stops, or exit',
    evidence:
      waitedMs === undefined
        ? 'the consumer has left its group and has not returned, although the service is still running'
        : `the service is still running, but sent no request for ${formatDuration(waitedMs)} although Kafka was available`,
    advice: `Find the error that stopped the consumer in the service's log. If there is none, the handler may be blocked. If it is an error of Kafka, also try a newer version of ${library}.`,
    remedies: ['restart-consumer'],
  }),
  'delayed-tasks': ({ waitedMs = 0 }) => ({
    action: 'Lower scheduled.rebalance.max.delay.ms in Kafka Connect',
    evidence: `Connect logged that it leaves tasks unassigned for ${formatDuration(waitedMs)}, to wait for a worker that has left its group`,
    advice:
      'A worker that loses its coordinator can count as such a worker itself. Use a few seconds: with 0, Connect 3.5.1 does not assign the tasks again. With a lower value, tasks also move during short restarts.',
  }),
  'unread-partitions': ({ source }, library) => ({
    action: 'Let the consumer look for new partitions',
    evidence: `the service kept reading its old partitions, but never began to read the new partition ${source}`,
    advice: `If it looks for them less often than --patience, raise that. Otherwise, check the settings and the version of ${library}.`,
    remedies: ['watch-partitions'],
  }),
  'fixed-partitions': ({ source }) => ({
    action: 'Read all partitions of the topic',
    evidence: `even after a restart, the service read only its old partitions, and not ${source}`,
    advice: 'Subscribe to the topic, or look up its partitions instead of assigning a fixed list.',
  }),
  'old-address': (_, library) => ({
    action: 'Look up the names of the brokers for each new connection',
    evidence:
      'the brokers returned with another IP address, but the service still tried the old one at the end of the run',
    advice: `Check for a DNS cache that never expires, such as networkaddress.cache.ttl=-1 in a JVM. If there is none, try a newer version of ${library}.`,
  }),
  'repeated-error': ({ api, broker, error }, library) => ({
    action: `Recover from ${error}`,
    evidence: `until the end of the run, the service kept sending ${api} requests that ${broker} rejected with ${error}`,
    advice: `Repeating the request does not help. Create a new client or exit if this error persists, and try a newer version of ${library}.`,
  }),
  'stopped-fetching': (cause, library) => ({
    action: 'Find out why the consumer no longer fetches',
    evidence: `the service still sends requests, but no longer fetches ${cause.source}, where offset ${formatCount(cause.offset!)} waits`,
    advice: `If a thread dump shows no blocked handler, and your code does not pause partitions, try a newer version of ${library}.`,
  }),
  'stopped-writing': (cause, library) => ({
    action: 'Find out why the service no longer writes',
    evidence: `the consumer has fetched ${describeRecord(cause)}, but the service no longer sends any Produce request`,
    advice: `Its log or a thread dump shows where the record waits. If that is inside the producer or the consumer, try a newer version of ${library}.`,
  }),
  'needs-broker': ({ broker, api, attempts = 0, waitedMs = 0 }, library) =>
    api
      ? {
          action: 'Ask another broker if one does not respond',
          evidence: `the service sent ${attempts} ${api} requests to ${broker}, which accepted connections but did not respond, and none to another broker`,
          advice: 'No timeout ends this wait. Check that the service has all bootstrap servers.',
        }
      : {
          action: `Try a newer version of ${library}`,
          evidence: `the output resumed only when ${broker} was back, ${formatDuration(waitedMs)} after the other brokers had taken over${attempts > 1 ? `; the service tried ${broker} ${pluralize(attempts, 'time')} meanwhile` : ''}`,
          advice:
            'No timeout explains this wait, so it can last for as long as a broker is down. Also check that the service uses all bootstrap servers, and let it exit when it makes no progress.',
        },
  'stale-broker': ({ broker, source, attempts = 0, waitedMs = 0 }, library) => ({
    action: 'Look for the new leader or coordinator after an error',
    evidence:
      attempts === 0
        ? `the service asked which broker had taken over from ${broker} only ${formatDuration(waitedMs)} after the failover`
        : `the service tried ${broker} ${pluralize(attempts, 'time')} in the ${formatDuration(waitedMs)} after the failover, and ${source ? 'only then asked' : 'never asked'} which broker had taken over`,
    advice: `That is the task of the library, so try a newer version of ${library}.`,
    remedies: source === 'group' || source === 'transaction' ? [] : ['refresh-metadata'],
  }),
  'open-transaction': ({ instance, waitedMs = 0 }) => ({
    action: 'Shorten the transaction timeout',
    evidence: `the transaction timeout is long: after instance ${instance} had stopped, a transaction stayed open for ${formatDuration(waitedMs)}, and read_committed consumers could not read the output behind it, even that of other instances`,
    advice: `Shorten transaction.timeout.ms only if your transactions are much shorter, because an expired transaction is aborted. ${askForValues}`,
  }),
  'long-session': (cause) => ({
    action: "Shorten the consumer's session timeout",
    evidence: `${describeSession(cause)}: after instance ${cause.instance} had failed, its consumer ${describeStay(cause)}`,
    advice: `Shorten the session timeout, but keep it longer than the failover of the group coordinator. ${askForValues}`,
  }),
  'no-leave': (cause) => ({
    action: 'Leave the group on shutdown',
    evidence: `the consumer does not leave its group on shutdown: after instance ${cause.instance} had exited, its consumer ${describeStay(cause)}`,
    advice:
      'Close the consumer on SIGTERM. Static members and Kafka Streams stay in the group on purpose, so give each instance its own group.instance.id, and restart it with the same id before its session expires.',
    remedies: ['close-on-shutdown'],
  }),
  'silent-broker': ({ broker, api, waitedMs = 0, attempts = 1, hasGivenUp }) => ({
    action: 'Give up on a silent broker sooner',
    evidence: `the service waited ${formatDuration(waitedMs)} for ${broker} to answer its ${api} request${hasGivenUp ? '' : ' without closing the connection'}${attempts > 1 ? `, and also waited for ${pluralize(attempts - 1, 'other request')}` : ''}`,
    advice: `Shorten the timeouts for requests and connections. ${askForValues}`,
  }),
  'slow-rebalance': (cause) => ({
    action: "Fit the consumer's session timeout to Kafka's failover",
    evidence: `the consumer joined its group again, and the coordinator waited ${formatDuration(cause.waitedMs!)} for the previous members${cause.sessionMs ? `; ${describeSession(cause)}` : ''}`,
    advice: `A consumer that joins as a new member has to wait until its own earlier session has expired. ${askForValues}`,
  }),
  backoff: ({ waitedMs = 0 }) => ({
    action: 'Retry sooner after an error',
    evidence: `the service neither fetched nor wrote for ${formatDuration(waitedMs)}, although Kafka was available`,
    advice: 'Limit the pause between retries, in the library and in your own code.',
  }),
};
