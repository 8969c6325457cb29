/** The words for each kind of cause. A cause without direct evidence is called probable. */
import { formatDuration, shortenList } from '../../base/text/words.ts';
import { listCauses, spellChanges } from '../../features/mirror/explain.ts';
import { explainDamage, explainWaits, selectError } from '../../features/service/failure.ts';
import { growthAdvice } from '../../features/service/growth.ts';
import { quoteErrors } from '../../features/service/quote-errors.ts';
import type { Failure } from '../../judge/analysis/timeouts/failures.ts';
import { brokerCrash, brokerHang, getFailure, slowFollower } from '../../judge/analysis/timeouts/failures.ts';
import type { DiagnosedCause, Occurrence, RunCauseKind } from '../../judge/diagnosis/cause.ts';
import type { EvidenceByKind } from '../../judge/diagnosis/causes/index.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { explainUnmet } from '../../judge/verdicts/checks/experiment.ts';
import { listJudgedOutages } from '../../judge/verdicts/objectives/limits.ts';
import { explainOutcome } from '../../judge/verdicts/reasons.ts';
import { describeDelayPart } from '../run/delays.ts';

/** What a kind of cause adds to the miss itself. */
export interface Wording {
  /** A short imperative. Without it, the action is to change the settings of the cause, if it has any. */
  action?: string | undefined;
  /** Clauses in lower case. After an outage, "it" is the party that waited. */
  evidence?: string[];
  /** Whole sentences. */
  advice?: string[];
}

export type ShownRun = Pick<
  Result,
  'index' | 'experiment' | 'mode' | 'kafkaVersion' | 'outcome' | 'reason' | 'command' | 'folder' | 'run'
>;

/** Only a run without a verdict can lack `run`. */
export type ShownOccurrence = Occurrence & ShownRun;

const wording: {
  [Kind in RunCauseKind]: (evidence: EvidenceByKind[Kind], worst: ShownOccurrence) => Wording;
} = {
  'blocking-topic': ({ topic }) => ({
    action: askForReplicas([topic]),
    ...itWas(`waiting for ${topic}, which cannot spare a broker`),
  }),
  'hidden-wait': ({ failure, setting }) => ({
    evidence: [`it would be ${describeWait(getFailure(failure), setting)}`],
  }),
  'slow-requests': ({ measure }, { run, value }) => ({
    evidence: [
      `${listJudgedOutages(run!).find((each) => each.measure === measure)!.label} for ${formatDuration(value!)}`,
    ],
  }),
  'client-delay': (delay) => itWas(describeDelayPart(delay, delay)),
  'broker-session': ({ setting, hasNewController }) =>
    hasNewController
      ? { evidence: [`Kafka was electing a new controller, and ${describeWait(brokerCrash, setting)}`] }
      : itWas(describeWait(brokerCrash, setting)),
  'slow-follower': ({ setting }) => itWas(`probably ${describeWait(slowFollower, setting)}`),
  'silent-broker': ({ setting }) => itWas(`probably ${describeWait(brokerHang, setting)}`),
  'service-wait': (waits) => explainWaits(waits),
  'unexplained-outage': (_, { run, measure }) => ({
    evidence: [
      'the cause is unknown; report.html shows the timeline',
      ...(run?.service && measure?.startsWith('service')
        ? quoteErrors({ errors: selectError(run.service, 'delayedBy') })
        : []),
    ],
  }),

  'lost-records': () => ({}),
  'dropped-records': () => ({
    action: 'Let your producer retry for longer',
    advice: [
      'Raise its retries and delivery.timeout.ms (message.timeout.ms in librdkafka) until they outlast the outage.',
    ],
  }),
  'service-damage': (damage) => explainDamage(damage),
  'mirror-damage': ({ causes }, { run }) => {
    const found = listCauses(run!.mirror!).filter(({ id }) => causes.includes(id));
    const settings = spellChanges(run!.mirror!, found).join(', ');
    const advice = found.flatMap((each) => each.advice ?? []);
    const evidence = found.map(({ text }) => text);
    return settings === ''
      ? { action: advice[0]?.slice(0, -1), evidence, advice: advice.slice(1) }
      : { action: 'Change the settings of MirrorMaker', evidence, advice: [`Use ${settings}`, ...advice] };
  },
  'fragile-topics': ({ topics }) => ({ action: askForReplicas(topics) }),
  standstill: () => ({}),
  'unmet-expectation': ({ waits }) => (waits ? explainWaits(waits) : {}),
  'hanging-api': () => ({
    action: 'Refuse a request that Kafka does not acknowledge in time',
    advice: [
      'Wait less than 30 s for each send, and then answer with status 503. Otherwise, waiting requests use up the threads and connections of the API. In Java, pass a timeout to get(), and also lower max.block.ms.',
    ],
  }),
  'service-growth': ({ resource }) => ({ action: growthAdvice[resource] }),

  unjudged: ({ isMachineBusy }) => ({
    action: isMachineBusy ? 'Repeat the run on a less busy machine' : undefined,
  }),
};

export const wordCause = <Kind extends RunCauseKind>(
  { kind, evidence }: DiagnosedCause<Kind>,
  worst: ShownOccurrence,
): Wording => wording[kind](evidence, worst);

const itWas = (doing: string): Wording => ({ evidence: [`it was ${doing}`] });

const askForReplicas = (topics: readonly string[]): string =>
  `Give ${shortenList(topics.join(', '), 3)} more replicas than min.insync.replicas`;

const describeWait = ({ cause }: Failure, setting: string | undefined): string =>
  setting === undefined ? cause.text : `${cause.text} (${setting})`;

/** In the same words as the reason of the run. */
export function describeMiss(
  cause: DiagnosedCause<RunCauseKind>,
  shown: ShownOccurrence,
  worst: ShownOccurrence,
): string {
  if (cause.kind === 'unjudged') return describeOutcome(shown);
  const failed = shown.run!.expectations.filter(
    ({ measure, outcome }) => measure === shown.measure && outcome === 'failed',
  );
  // An experiment can have several expectations about one measure.
  const name = cause.kind === 'unmet-expectation' && worst.run!.expectations[cause.evidence.position]!.name;
  return explainUnmet(failed.find((each) => each.name === name) ?? failed[0]!, shown.run!);
}

export const describeOutcome = (result: ShownRun): string => `${result.outcome}: ${explainOutcome(result)}`;
