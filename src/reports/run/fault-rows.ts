/**
 * The rows of a run's summary that say what was broken. Several faults get numbers, to which the other rows
 * refer.
 */

import type { Row } from '../../base/document/blocks.ts';
import { formatDuration, pluralize } from '../../base/text/words.ts';
import { listResultsExtensions } from '../../judge/extensions/installed.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { RequestRule } from '../../model/cluster/requests.ts';
import type { Evidence } from '../../model/history/entry.ts';
import { type FailedDirectory, listFailedDirectories } from '../../model/history/failed-directories.ts';
import { getVerb, hasEffect } from '../../model/history/fault-effects.ts';
import type { DescribedFault } from '../sections.ts';
import { nameFaults, nameTargets } from './names.ts';

/** Further rows are replaced by one that counts their faults. */
const maxRows = 6;

/**
 * "Fault: killed broker-3, leader of 1 partition", or "Fault 1: …" and "Faults 2 to 5: …" for a fault that
 * was repeated.
 */
export function listFaultRows({ faults, harness }: Pick<Run, 'faults' | 'harness'>): Row[] {
  const attempted = faults.length === 0 && harness.troubles.find(({ fault }) => fault)?.fault;
  if (attempted) return [['Fault', `attempted ${attempted}, but could not prove its effect`]];
  if (faults.length <= 1) return [['Fault', faults.map(describeFault)[0] ?? 'none']];
  const groups: { first: number; last: number; text: string }[] = [];
  for (const [index, text] of faults.map(describeFault).entries()) {
    const previous = groups.at(-1);
    if (previous?.text === text) previous.last++;
    else groups.push({ first: index + 1, last: index + 1, text });
  }
  if (groups.length > maxRows) {
    const { first } = groups[maxRows - 1]!;
    groups.splice(maxRows - 1, Infinity, { first, last: faults.length, text: 'use --verbose to list them' });
  }
  return groups.map(({ text, ...range }) => [`F${nameFaults(range).slice(1)}`, text]);
}

export function describeFault(fault: DescribedFault): string {
  const { kind, evidence } = fault;
  if ('request' in evidence) return describeRequestFault(evidence);
  if (kind === 'administer') return String(evidence.done ?? `began ${evidence.operation}`);
  if (hasEffect(kind, 'throttles'))
    return `throttled ${evidence['client ids']} with a quota (producer_byte_rate=${evidence.producer_byte_rate})`;
  if (hasEffect(kind, 'forgets connections'))
    return `silently dropped connections that were idle for ${formatDuration(Number(evidence['idle ms']))}, on ${nameTargets(fault)}`;
  const added = listResultsExtensions()
    .map((each) => each.describeFault?.(fault))
    .find(Boolean);
  if (added !== undefined) return added;
  const directories = listFailedDirectories(fault);
  if (directories.length > 0) return directories.map(describeDirectory).join('; ');
  const led = Number(evidence['partitions led'] ?? 0);
  const action = `${getVerb(kind)} ${nameTargets(fault)}`.trim();
  const roles = [
    ...(led > 0 ? [`leader of ${pluralize(led, 'partition')}`] : []),
    ...(evidence['active controller'] === true ? ['active controller'] : []),
  ];
  // Behind a list of nodes, the roles would read like further targets.
  return roles.length > 0 && action.includes(',')
    ? `${action} (${roles.join(', ')})`
    : [action, ...roles].join(', ');
}

const describeDirectory = ({ node, folder, offline, online }: FailedDirectory): string =>
  `broke the log directory ${folder} of ${node}: ${pluralize(offline.length, 'replica')} of the test topic went offline, and ${online.length} stayed online`;

/** "kill broker-3". Which request or which instance of the service a fault hit says more than its targets. */
export function nameFault(fault: DescribedFault): string {
  const isDescribed = ['request', 'instance', 'allInstances'].some((key) => key in fault.evidence);
  return isDescribed ? describeFault(fault) : `${fault.kind} ${nameTargets(fault)}`.trim();
}

const verbs: Record<RequestRule['do'], string> = {
  'lose-request': 'dropped',
  'lose-answer': 'dropped the responses to',
  'delay-request': 'delayed',
  'delay-answer': 'delayed the responses to',
  'repeat-request': 'duplicated',
  error: 'rejected',
  'old-answer': 'sent outdated responses to',
};

/** "dropped the service's Produce requests". Earlier versions stored no action, only the text `request`. */
function describeRequestFault({ request, action, api, error, of }: Evidence): string {
  if (action === undefined) return String(request);
  const requests = `${of === 'service' ? "the service's " : ''}${api} requests`;
  return `${verbs[action as RequestRule['do']]} ${requests}${error === undefined ? '' : ` with ${error}`}`;
}
