import type { Gap } from '../../base/gap.ts';
import { findRemoteControl } from '../../base/remote-control.ts';
import { formatCount, formatDuration, pluralize } from '../../base/text/words.ts';
import { identifyLibraries } from '../../model/cluster/libraries/index.ts';
import type { RunContext } from '../context.ts';
import { errorBehindProxy, refusalGap, suspectProxy } from '../proxy-gap.ts';
import { explainCause, spellRemedies, type UsedLibraries } from './causes/explain-cause.ts';
import { type Cause, declarations, isAboutWaiting, isTimeoutWait } from './causes/index.ts';
import { type Blame, findBlamedHop, listOwnClients } from './measure/clients.ts';
import type { MeasuredService } from './measure/index.ts';
import { quoteErrors } from './quote-errors.ts';

/** What shows how the service broke its guarantee, and why. */
export interface ServiceDamage
  extends Pick<MeasuredService, 'expect' | 'inputs' | 'lost' | 'duplicated' | 'causes' | 'errors'> {
  worst: Violation[];
  lostIn: string[];
  duplicatedIn: string[];
  isReordered: boolean;
  isIdempotent: boolean;
  libraries: UsedLibraries;
}

/** What shows why the service had no output. */
export interface ServiceWaits extends Pick<ServiceDamage, 'causes' | 'errors' | 'libraries'> {
  /** How long the output command gave no result, if that can explain much of the delay. */
  blindMs: number | undefined;
  /** Nothing else is known, and the output resumed when a consumer joined the group. */
  hasWaitedForMember: boolean;
}

/** The worst first. A violation hides those of the later groups. */
const violationGroups = [
  ['lost', 'duplicated'],
  ['rewound'],
  ['stuck'],
  ['rejected'],
  ['malformed', 'aborted', 'reordered'],
] as const;
type Violation = (typeof violationGroups)[number][number];

function listWorstViolations(service: MeasuredService): Violation[] {
  const { lost, duplicated, expect, state, problems, malformed, aborted, reordered, anyOrder } = service;
  const found: Record<Violation, unknown> = {
    lost,
    duplicated: expect === 'exactly-once' && duplicated,
    rewound: service.rewound,
    stuck: state === 'stuck',
    rejected: problems?.length,
    malformed,
    aborted,
    reordered: !anyOrder && reordered,
  };
  return (
    violationGroups.map((group) => group.filter((each) => found[each])).find(({ length }) => length > 0) ?? []
  );
}

/** "lost 232 of 4,310 inputs", for all reports. */
export const describeLostInputs = ({ lost, inputs }: MeasuredService): string =>
  `lost ${formatCount(lost ?? 0)} of ${pluralize(inputs, 'input')}`;

export const describeRewind = ({ rewound = 0 }: MeasuredService): string =>
  `went back ${pluralize(rewound, 'record')} behind its committed offsets`;

export const describeStandstill = ({ causes }: MeasuredService): string =>
  causes.some(({ kind }) => kind === 'unread-partitions' || kind === 'fixed-partitions')
    ? 'did not read the new partitions'
    : 'stopped producing output';

/** @returns undefined if the service kept its guarantee */
export function describeServiceFailure(service: MeasuredService): string | undefined {
  const { inputs, lost, duplicated, expect, problems, malformed, aborted, reordered } = service;
  const worst = listWorstViolations(service);
  if (worst.length === 0) return undefined;
  if (worst[0] === 'rejected') return `your check function rejects the output: ${problems![0]}`;
  const phrases: Partial<Record<Violation, string>> = {
    lost: describeLostInputs(service),
    duplicated: `duplicated ${formatCount(duplicated)}${lost ? '' : ` of ${pluralize(inputs, 'input')}`}`,
    rewound: describeRewind(service),
    stuck: describeStandstill(service),
    malformed: `wrote malformed output for ${pluralize(malformed, 'input')}`,
    aborted: `processed ${pluralize(aborted ?? 0, 'input')} of an aborted transaction`,
    reordered: `changed the order of ${pluralize(reordered ?? 0, 'input')}`,
  };
  const promise =
    lost || worst[0] === 'duplicated' ? `, but must process each input ${expect.replaceAll('-', ' ')}` : '';
  return `the service ${worst.map((each) => phrases[each]).join(' and ')}${promise}`;
}

/** A wait damages records only if it never ends. */
const isOfDamage = (cause: Cause, { state }: MeasuredService): boolean =>
  !isAboutWaiting(cause) || (state === 'stuck' && !isTimeoutWait(cause));

/** Empty if the results appear in only one place. */
export const locateDamage = ({
  lostIn = [],
  duplicatedIn = [],
}: Pick<MeasuredService, 'lostIn' | 'duplicatedIn'>): string[] => [
  ...(lostIn.length === 0 ? [] : [`results are missing from ${lostIn.join(' and ')}`]),
  ...(duplicatedIn.length === 0 ? [] : [`the duplicates are in ${duplicatedIn.join(' and ')}`]),
];

/** In a chain, the errors of the other services would mislead. */
export function selectError(service: MeasuredService, blame: Blame): MeasuredService['errors'] {
  const hop = findBlamedHop(service, blame);
  return (service.errors ?? []).filter((each) => !hop || each.service === hop.service).slice(0, 1);
}

export function findDamage(service: MeasuredService, declaredLibrary?: string): ServiceDamage {
  const { expect, inputs, lost, duplicated, causes, lostIn = [], duplicatedIn = [] } = service;
  const clients = listOwnClients(service, 'damagedBy');
  // The isolation level explains this, whatever else the service has printed.
  const isOnlyAborted = Boolean(service.aborted) && service.aborted === service.violations;
  return {
    worst: listWorstViolations(service),
    expect,
    inputs,
    lost,
    duplicated,
    causes: isOnlyAborted ? [] : causes.filter((each) => isOfDamage(each, service)),
    isIdempotent: clients.some(({ isIdempotent }) => isIdempotent),
    libraries: identifyLibraries(clients, declaredLibrary),
    lostIn,
    duplicatedIn: expect === 'exactly-once' ? duplicatedIn : [],
    isReordered: Boolean(service.reordered) && !service.anyOrder,
    errors: isOnlyAborted ? [] : selectError(service, 'damagedBy'),
  };
}

export interface ServiceExplanation {
  /** Missing if the cause is unknown. */
  action: string | undefined;
  evidence: string[];
  advice: string[];
}

export const isStuckAtError = ({ worst, causes, errors }: ServiceDamage): boolean =>
  worst.includes('stuck') &&
  errors?.[0]?.isOngoing === true &&
  causes.every(({ kind }) => declarations[kind].isSymptom);

export function explainDamage(damage: ServiceDamage): ServiceExplanation {
  if (isStuckAtError(damage))
    return {
      action: 'Fix the error that the service keeps repeating',
      evidence: [
        ...quoteErrors(damage),
        'the error continued after the fault had ended, until the end of the run',
      ],
      advice: [
        'Find the code that logs it. A retry cannot succeed if it reuses an expired deadline or a closed client. If the retry is inside your client library, try a newer version.',
      ],
    };
  const explained = damage.causes.map((each) => explainCause(each, damage.expect, damage.libraries));
  return {
    action: explained[0]?.action,
    evidence: [...explained.map(({ evidence }) => evidence), ...locateDamage(damage), ...quoteErrors(damage)],
    advice: [...explained.map(({ advice }) => advice), ...adviseOnOrder(damage)],
  };
}

function adviseOnOrder({ isReordered, isIdempotent, causes, libraries }: ServiceDamage): string[] {
  if (!isReordered || causes.some(({ kind }) => kind === 'retried-out-of-order')) return [];
  return [
    `Handle the records of one key one after the other${isIdempotent ? '' : ', and use an idempotent producer'}. If the order does not matter, use --any-order.`,
    ...(isIdempotent ? [] : spellRemedies(['keep-order'], libraries)),
  ];
}

export function findWaits(service: MeasuredService, declaredLibrary?: string): ServiceWaits {
  const { group, silenceMs, queries } = service;
  const clients = listOwnClients(service, 'delayedBy');
  const causes = service.causes.filter(isAboutWaiting);
  const blindMs =
    queries && queries.worstResolutionMs > silenceMs / 2 ? queries.worstResolutionMs : undefined;
  const isUnexplained = causes.length === 0 && blindMs === undefined;
  return {
    causes,
    blindMs,
    hasWaitedForMember: isUnexplained && group?.movedMs === silenceMs,
    libraries: identifyLibraries(clients, declaredLibrary),
    errors: causes.every(isTimeoutWait) ? [] : selectError(service, 'delayedBy'),
  };
}

export function explainWaits(waits: ServiceWaits): ServiceExplanation {
  const { causes, blindMs, hasWaitedForMember, libraries } = waits;
  const explain = (cause: Cause) => explainCause(cause, 'at-least-once', libraries);
  return {
    action: causes[0] && explain(causes[0]).action,
    evidence: [
      ...causes.map((each) => explain(each).evidence),
      blindMs !== undefined &&
        `the output command gave no result for up to ${formatDuration(blindMs)}, so the real delay may be shorter`,
      hasWaitedForMember &&
        'its partitions waited until a consumer had joined the group again (session.timeout.ms, a slow start, or a frozen process)',
      ...quoteErrors(waits),
    ].filter((line) => line !== false),
    // For timeouts, the diagnosis has the values.
    advice: causes.flatMap((each) =>
      isTimeoutWait(each) && each.kind !== 'no-leave' ? [] : explain(each).advice,
    ),
  };
}

export function listProxyGaps({ restarts, errors = [], clients }: MeasuredService, run: RunContext): Gap[] {
  const closed = errors.filter(({ line }) => line.includes(errorBehindProxy));
  const { command, composeService } = run.workload.service ?? {};
  // The ports that the engine publishes refuse nothing.
  const hasRefusals = clients !== undefined && !findRemoteControl(command ?? '');
  // The one bootstrap address of a Compose project also leads to dead brokers.
  if (closed.length > 0 && restarts > 0 && (!hasRefusals || composeService)) return suspectProxy(run);
  const hasCrashed = closed.some(({ line }) => line.includes('[Consumer] Crash'));
  return hasCrashed && !hasRefusals ? suspectProxy(run, refusalGap) : [];
}
