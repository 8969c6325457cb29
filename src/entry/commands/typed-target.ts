/**
 * Targets as one types them after `inject FAULT`. The fields of an experiment's target become `name=value`,
 * separated by commas: `from=clients,to=leaderOf=orders/0`.
 */

import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import { yaml } from '../../base/text/yaml.ts';
import { parseTarget } from '../../model/cluster/link-targets.ts';
import { targetRoles } from '../../model/cluster/targets.ts';
import { parseValue } from '../../runner/experiment/fault-parameters.ts';

const allLinks = { from: 'everyone', to: 'everyone' };
const endFields = ['from', 'to', 'between', 'and'];

/**
 * @returns the target as the library writes it
 * @throws UsageError if the text is empty, or is invalid JSON
 */
export function readTypedTarget(text: string | undefined): unknown {
  if (text === undefined) return 'cluster';
  if (text === 'all-links') return allLinks;
  if (text.startsWith('{')) return readJson(text);
  if (text === '')
    throw new UsageError(`the target is empty; "${programName} list targets" shows all targets`);
  if (!/^\w+=./.test(text)) return readPartition(text) ?? parseTarget(text);
  // Only before these names, because the name of a group can contain a comma.
  const fields = text.split(/,(?=(?:from|to|and|of|clients|service)=)/).map((field) => {
    const name = field.slice(0, field.indexOf('='));
    return [name, readField(name, field.slice(name.length + 1))];
  });
  return Object.fromEntries(fields);
}

function readField(name: string, value: string): unknown {
  // As in `broker/zookeeper`, a role at the end of a link stands for all of its nodes.
  if (endFields.includes(name) && targetRoles.some((role) => role === value)) return { allOf: value };
  if (endFields.includes(name) || name === 'isolate') return readTypedTarget(value);
  if (name === 'any' || name === 'clients') return parseValue(value);
  return readPartition(value) ?? value;
}

function readPartition(text: string): object | undefined {
  const [, topic, partition] = /^(.+)\/(\d+)$/.exec(text) ?? [];
  return topic === undefined ? undefined : { topic, partition: Number(partition) };
}

function readJson(text: string): unknown {
  try {
    // The documentation writes targets as TypeScript does: without quotes. YAML only needs a space after each
    // colon.
    return yaml.parse(text.replaceAll(/([{,]\s*\w+):/g, '$1: '));
  } catch (error) {
    throw new UsageError(`the target ${text} cannot be parsed: ${(error as Error).message}`);
  }
}

/** Writes the target of an experiment as one types it, with TOPIC, GROUP and ID for the user's own names. */
export function formatTypedTarget(target: unknown): string {
  const named = addPlaceholders(target);
  const text = formatValue(named);
  // Commas are ambiguous if a field has several fields of its own.
  return isDeepStrictEqual(readTypedTarget(text), named) ? text : JSON.stringify(named);
}

function addPlaceholders(target: unknown): unknown {
  if (target === 'group-coordinator') return { groupCoordinator: 'GROUP' };
  if (target === 'transaction-coordinator') return { transactionCoordinator: 'ID' };
  if (typeof target !== 'object' || target === null) return target;
  if ('partition' in target) return { topic: 'TOPIC', partition: target.partition };
  const fields = Object.entries(target).filter(([, value]) => value !== false && value !== undefined);
  return Object.fromEntries(
    fields.map(([name, value]) => [
      name,
      addPlaceholders(name.endsWith('Of') && typeof value === 'number' ? { partition: value } : value),
    ]),
  );
}

function formatValue(value: unknown, field = ''): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (isDeepStrictEqual(value, allLinks)) return 'all-links';
  if ('topic' in value && 'partition' in value) return `${value.topic}/${value.partition}`;
  if ('node' in value) return String(value.node);
  if ('allOf' in value && endFields.includes(field)) return String(value.allOf);
  if ('of' in value && 'any' in value && value.any === 1) return String(value.of);
  return Object.entries(value)
    .map(([name, inner]) => `${name}=${formatValue(inner, name)}`)
    .join(',');
}
