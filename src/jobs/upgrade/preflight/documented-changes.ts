/** Compares settings with what both versions document. Unlike the parser, this finds all problems at once. */

import { isUnresolved } from '../../../kafka/setup/broker-properties.ts';
import {
  type DocumentedSettings,
  findBrokenRule,
  findExceededLimit,
} from '../../../model/cluster/settings.ts';
import type { Properties } from '../model/edit.ts';
import { formatSetting, type SetupProblem, unknownValue } from './finding.ts';

export interface Documentation {
  before: DocumentedSettings;
  after: DocumentedSettings;
  /** The new version. */
  to: string;
}

/** @param running the settings with which the old version runs */
export function findDocumentedChanges(
  settings: Properties,
  { before, after, to }: Documentation,
  running: Properties = settings,
): SetupProblem[] {
  return Object.entries(settings).flatMap(([key, value]): SetupProblem | [] => {
    const [old, current] = [before.get(key), after.get(key)];
    if (current === undefined) {
      const problem = `Kafka ${to} no longer has ${key}, and ignores it`;
      return old ? { severity: 'optional', problem, remedy: 'remove it', edit: { [key]: null } } : [];
    }
    const rule = findBrokenRule(value, current);
    if (rule === undefined) {
      const problem = `Kafka ${to} still uses ${key}, but has deprecated it`;
      const remedy = "read in Kafka's upgrade notes what happens when it is removed";
      return current.isDeprecated ? { severity: 'optional', problem, remedy } : [];
    }
    // The brokers run with the old version, so they cannot really have a value that it rejects.
    if (isUnresolved(value) || (running[key] === value && old && findBrokenRule(value, old))) return [];
    // A value such as -1 has a special meaning, to which the default is closer than the limit.
    const limit = Number(value) > 0 ? findExceededLimit(value, current.validValues) : undefined;
    return {
      severity: 'blocking',
      problem: `no broker starts with Kafka ${to}: ${formatSetting(key, value)} ${rule}`,
      remedy: limit ? `set ${key}=${limit}` : `remove it to use the default (${current.default ?? 'none'})`,
      edit: { [key]: limit ?? null },
    };
  });
}

const handlerKey = /^((listener\.name\.[^.]+\.)oauthbearer\.)sasl\.server\.callback\.handler\.class$/;
const ownValidator = /^org\.apache\.kafka\..*\.OAuthBearerValidatorCallbackHandler$/;

/** The versions that require a claim have a setting to opt out. The parser does not check the requirement. */
export function findMissingClaims(
  settings: Properties,
  { before, after, to }: Documentation,
): SetupProblem[] {
  return Object.entries(settings).flatMap(([key, handler]) => {
    const [, ofMechanism, ofListener] = handlerKey.exec(key) ?? [];
    if (ofMechanism === undefined || !ownValidator.test(handler)) return [];
    const read = (name: string): string | undefined =>
      settings[ofMechanism + name] ?? settings[ofListener + name] ?? settings[name];
    if (!read('sasl.oauthbearer.jwks.endpoint.url') || read('sasl.oauthbearer.jwt.validator.class'))
      return [];
    return ['issuer', 'audience'].flatMap((claim): SetupProblem | [] => {
      const expected = `sasl.oauthbearer.expected.${claim}`;
      const optOut = `sasl.oauthbearer.allow.unverified.${claim}`;
      const isNew = after.has(optOut) && !before.has(optOut);
      if (!isNew || read(expected) || (read(optOut) ?? 'false').toLowerCase() !== 'false') return [];
      return {
        severity: 'blocking',
        problem: `Kafka ${to} requires ${expected} for a listener with a JWKS URL`,
        remedy: `set ${ofListener}${expected} to the ${claim} of your tokens`,
        edit: { [ofListener + expected]: unknownValue },
      };
    });
  });
}
