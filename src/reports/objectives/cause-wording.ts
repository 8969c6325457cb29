/** The words for each kind of cause. A cause without direct evidence is called probable. */
import { programName } from '../../base/program-name.ts';
import { formatDuration } from '../../base/text/words.ts';
import { listCauses } from '../../features/mirror/explain.ts';
import { explainDamage, explainWaits } from '../../features/service/failure.ts';
import type { Failure } from '../../judge/analysis/timeouts/failures.ts';
import { brokerCrash, brokerHang, getFailure, slowFollower } from '../../judge/analysis/timeouts/failures.ts';
import type { Cause, Occurrence, RunCauseKind } from '../../judge/diagnosis/cause.ts';
import type { EvidenceByKind } from '../../judge/diagnosis/causes/index.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { explainUnmet } from '../../judge/verdicts/checks/experiment.ts';
import { listJudgedOutages } from '../../judge/verdicts/objectives/limits.ts';
import { explainOutcome } from '../../judge/verdicts/reasons.ts';
import { describeDelayPart } from '../run/delays.ts';

/** What happened, and then any further lines. The name of the party is put before an outage. */
export type Lines = [title: string, ...details: string[]];

export type ShownRun = Pick<
  Result,
  'index' | 'experiment' | 'mode' | 'kafkaVersion' | 'outcome' | 'reason' | 'command' | 'run'
>;

/** Only a run without a verdict can lack `run`. */
type Worst = Occurrence & ShownRun;

const wording: { [Kind in RunCauseKind]: (evidence: EvidenceByKind[Kind], worst: Worst) => Lines } = {
  'blocking-topic': ({ topic }) => [`waiting for ${topic}, which cannot spare a broker`],
  'hidden-wait': ({ failure, setting }) => [describeWait(getFailure(failure), setting)],
  'slow-requests': ({ measure }, { run, value }) => [
    `${listJudgedOutages(run!).find((each) => each.measure === measure)!.label} for ${formatDuration(value!)}`,
  ],
  'client-delay': (delay) => [describeDelayPart(delay, delay)],
  'broker-session': ({ setting, hasNewController }) => [
    `${hasNewController ? 'electing a new controller, and ' : ''}${describeWait(brokerCrash, setting)}`,
  ],
  'slow-follower': ({ setting }) => [`probably ${describeWait(slowFollower, setting)}`],
  'silent-broker': ({ setting }) => [`probably ${describeWait(brokerHang, setting)}`],
  'service-wait': (waits) => [explainWaits(waits).join('; ')],
  'unexplained-outage': () => ['the cause is unknown; report.html shows the timeline'],

  'lost-records': (_, worst) => [describeMiss(worst)],
  'dropped-records': (_, worst) => [
    describeMiss(worst),
    'raise its retries and delivery.timeout.ms (message.timeout.ms in librdkafka) until they outlast the outage',
  ],
  'service-damage': (damage, worst) => [describeMiss(worst), ...explainDamage(damage)],
  'mirror-damage': ({ causes }, worst) => [
    describeMiss(worst),
    ...listCauses(worst.run!.mirror!).flatMap(({ id, text }) => (causes.includes(id) ? text : [])),
  ],
  'fragile-topics': (_, worst) => [describeMiss(worst)],
  standstill: (_, worst) => [describeMiss(worst)],
  'unmet-expectation': ({ position, waits }, { run }) => [
    explainUnmet(run!.expectations[position]!, run!),
    ...(waits ? explainWaits(waits) : []),
  ],

  unjudged: ({ isMachineBusy }, worst) => [
    describeOutcome(worst),
    `${isMachineBusy ? 'Repeat it on a less busy machine' : 'To repeat it'}: ${programName} run --last-failed`,
  ],
};

export const wordCause = <Kind extends RunCauseKind>({ kind, evidence }: Cause<Kind>, worst: Worst): Lines =>
  wording[kind](evidence, worst);

const describeWait = ({ cause }: Failure, setting: string | undefined): string =>
  setting === undefined ? cause.text : `${cause.text} (${setting})`;

/** In the same words as the reason of the run. */
function describeMiss({ run, measure }: Worst): string {
  const missed = run!.expectations.find((each) => each.measure === measure && each.outcome === 'failed');
  return explainUnmet(missed!, run!);
}

export const describeOutcome = (result: ShownRun): string => `${result.outcome}: ${explainOutcome(result)}`;
