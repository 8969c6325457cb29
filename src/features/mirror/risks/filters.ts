import { isUnresolved } from '../../../kafka/setup/broker-properties.ts';
import { compareVersions } from '../../../model/cluster/mode.ts';
import type { MirrorFile } from '../run/options.ts';

type Matches = (name: string) => boolean;

interface MirrorFilter {
  /** As the file has it. */
  written: string;
  isIncluded: Matches;
  /** The team has excluded it by name or pattern, and so on purpose. */
  isExcluded: Matches;
}

export const readFlowSetting = ({ source, target, settings }: MirrorFile, key: string): string | undefined =>
  settings[`${source}->${target}.${key}`] ?? settings[key];

/** MirrorMaker 4.0 and later ignore the older name of this list. */
function readExclusions(flow: MirrorFile, noun: 'topic' | 'group'): string | undefined {
  const knowsOldName = flow.version === undefined || compareVersions(flow.version, '4.0') < 0;
  const ofOldName = knowsOldName ? readFlowSetting(flow, `${noun}s.blacklist`) : undefined;
  return readFlowSetting(flow, `${noun}s.exclude`) ?? ofOldName;
}

/** The default of `groups.exclude`. */
export const isGroupExcludedByDefault = (flow: MirrorFile, group: string): boolean =>
  readExclusions(flow, 'group') === undefined && /^(console-consumer-|connect-|__)/.test(group);

/** @returns undefined if only MirrorMaker itself can evaluate the filter */
export function readMirrorFilter(flow: MirrorFile, noun: 'topic' | 'group'): MirrorFilter | undefined {
  const read = (key: string): string | undefined => readFlowSetting(flow, key);
  if (read(`${noun}.filter.class`)?.startsWith('org.apache.kafka.') === false) return undefined;
  const written = read(`${noun}s`) ?? '.*';
  const isIncluded = compilePatterns(written);
  const isExcluded = compilePatterns(readExclusions(flow, noun) ?? '');
  return isIncluded && isExcluded && { written, isIncluded, isExcluded };
}

/** The syntax of Java's patterns that means something else in JavaScript. */
const unsupported = /\\[QpPAZzh]|&&/;

function compilePatterns(list: string): Matches | undefined {
  if (isUnresolved(list) || unsupported.test(list)) return undefined;
  try {
    const pattern = new RegExp(
      `^(?:${list
        .trim()
        .split(/\s*,\s*/)
        .join('|')})$`,
    );
    return (name) => pattern.test(name);
  } catch {
    return undefined;
  }
}

export const hasInternalSuffix = (name: string): boolean => /[.-]internal$/.test(name);

/** MirrorMaker leaves out topics that look like its own, and before 4.0 it went by the suffix alone. */
function matchReservedNames(flow: MirrorFile): Matches {
  const isOld = flow.version !== undefined && compareVersions(flow.version, '4.0') < 0;
  const hasOwnList = readExclusions(flow, 'topic') !== undefined;
  return (name) => (isOld && hasInternalSuffix(name)) || (!hasOwnList && name.endsWith('.replica'));
}

export function matchCopiedTopics(flow: MirrorFile): Matches {
  const filter = readMirrorFilter(flow, 'topic');
  const isReserved = matchReservedNames(flow);
  return (name) => filter?.isIncluded(name) === true && !filter.isExcluded(name) && !isReserved(name);
}
