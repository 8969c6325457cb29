/** Whether a setup meets the conditions of a defect, and how a message names them. */

import { joinWithAnd, joinWithOr } from '../../base/text/words.ts';
import { getLibrary, type ServiceLibrary } from '../cluster/libraries/index.ts';
import { compareVersions } from '../cluster/mode.ts';
import type { TeamClient } from '../cluster/team-client.ts';
import type { Condition, SettingRole, SettingTest } from './defect.ts';
import { type Trait, traitNames } from './traits.ts';

/** `null` is a value that is set, but hidden or not resolved. */
type KnownSettings = Readonly<Record<string, string | null>>;

type KnownClient = Pick<TeamClient, 'role' | 'version'> & { library: ServiceLibrary | 'other' };

/** Whatever is missing here is unknown. */
export interface SetupFacts<Known extends Trait = Trait> {
  traits: { readonly [Name in Known]?: boolean | undefined };
  /**
   * The settings of each distinct broker, topic and so on, with those that a topic inherits from the brokers.
   * The file of a combined node is also that of a controller.
   */
  settings?: { readonly [Role in SettingRole]?: readonly KnownSettings[] | undefined };
  /** Spring and Kafka Streams count as `java`, with the version of their kafka-clients. */
  clients?: readonly KnownClient[] | undefined;
}

/** `undefined` is unknown. */
type Answer = boolean | undefined;

const combine = (answers: readonly Answer[], decisive: boolean): Answer => {
  if (answers.includes(decisive)) return decisive;
  return answers.includes(undefined) ? undefined : !decisive;
};
const some = (answers: readonly Answer[] | undefined): Answer => answers && combine(answers, true);
const every = (answers: readonly Answer[]): Answer => combine(answers, false);

export function meetsCondition(facts: SetupFacts, condition: Condition): Answer {
  if (typeof condition === 'string') return facts.traits[condition];
  if ('anyOf' in condition) return some(condition.anyOf.map((each) => meetsCondition(facts, each)));
  if ('client' in condition) {
    const { client, before } = condition;
    const isOlder = (version: string | undefined): Answer =>
      before === undefined || (version === undefined ? undefined : compareVersions(version, before) < 0);
    return some(facts.clients?.map(({ library, version }) => library === client && isOlder(version)));
  }
  const tests = Object.entries(condition.settings);
  return some(
    facts.settings?.[condition.of]?.map((settings) =>
      every(tests.map(([key, test]) => passesTest(settings[key], test))),
    ),
  );
}

function passesTest(written: string | null | undefined, test: SettingTest): Answer {
  if (test.isSet !== undefined) return test.isSet === (written === null || Boolean(written));
  if (written === null) return undefined;
  const value = (written || test.default)?.trim().toLowerCase();
  if (value === undefined) return false;
  if (test.atLeast !== undefined) return Number(value) >= test.atLeast;
  if (test.contains !== undefined) return value.includes(test.contains.toLowerCase());
  return test.is === undefined ? value !== test.isNot!.toLowerCase() : value === test.is.toLowerCase();
}

/** Completes "you use …". */
export function describeCondition(condition: Condition): string {
  if (typeof condition === 'string') return traitNames[condition];
  if ('anyOf' in condition) return joinWithOr(condition.anyOf.map(describeCondition));
  if ('client' in condition) {
    const { title } = getLibrary(condition.client);
    return condition.before === undefined ? title : `${title} older than ${condition.before}`;
  }
  const tests = Object.entries(condition.settings).map(([key, test]) => describeTest(key, test));
  return `a ${condition.of === 'mirror' ? 'MirrorMaker' : condition.of} with ${joinWithAnd(tests)}`;
}

function describeTest(key: string, { isSet, is, isNot, contains, atLeast }: SettingTest): string {
  if (isSet !== undefined) return isSet ? key : `no ${key}`;
  if (atLeast !== undefined) return `${key} of ${atLeast} or more`;
  if (contains !== undefined) return `${contains} in ${key}`;
  return is === undefined ? `${key} other than ${isNot}` : `${key}=${is}`;
}
