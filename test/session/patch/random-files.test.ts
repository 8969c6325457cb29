/** Random files of each format are patched with Git, and then read by the model in formats.ts. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { SettingChange } from '../../../src/judge/diagnosis/changes.ts';
import { applyPatch } from './apply-patch.ts';
import { type Format, formats, type Line, type Profile, readLines } from './formats.ts';

const acks: SettingChange = { target: 'producer', name: 'acks', value: 'all' };
const ofClients: SettingChange[] = [
  { target: 'consumer', name: 'session.timeout.ms', value: '9000' },
  { target: 'consumer', name: 'heartbeat.interval.ms', value: '500' },
  { target: 'producer', name: 'delivery.timeout.ms', value: '70000' },
];
const ofBrokers: SettingChange[] = [
  { target: 'broker', name: 'replica.lag.time.max.ms', value: '7000' },
  { target: 'broker', name: 'request.timeout.ms', value: '8000' },
  { target: 'broker', name: 'replica.socket.timeout.ms', value: '6000' },
];
/** Each run starts Git twice. */
const numRuns = Math.ceil(fc.readConfigureGlobal().numRuns! / 5);

function generateFile(format: Format, settings: readonly SettingChange[]): fc.Arbitrary<string> {
  const line = fc.record({
    key: fc.constantFrom(...settings.flatMap(({ target, name }) => format.listKeys(target, name))),
    profile: fc.constantFrom<Profile>(
      'base',
      ...(format.hasProfiles ? (['base', 'prod', 'batch'] as const) : []),
    ),
    variables: fc.constantFrom(0, ...(format.hasProfiles ? [0, 1, 2] : [])),
    quote: fc.constantFrom('', ...(format.hasQuotes ? ['"', "'"] : [])),
    hasComment: fc.boolean(),
  });
  const lines = fc.uniqueArray(line, { maxLength: 5, selector: ({ profile, key }) => profile + key });
  return fc.tuple(lines, fc.boolean(), fc.boolean(), fc.boolean()).map(([all, hasCrlf, hasMark, hasEnd]) => {
    const text = format.write(
      all.map(({ key, profile, variables, quote, hasComment }, i) => {
        const literal = key.endsWith('acks') ? Number(profile !== 'batch') : 30_000 + i;
        const value = quote + `\${UNSET_${i}:`.repeat(variables) + literal + '}'.repeat(variables) + quote;
        return { key, profile, value, comment: hasComment ? `früher ${key}=${i}` : undefined };
      }),
    );
    return (
      (hasMark ? '\ufeff' : '') + (hasEnd ? text : text.trimEnd()).replaceAll('\n', hasCrlf ? '\r\n' : '\n')
    );
  });
}

/** The line that is in effect for a profile. */
const findLine = (
  format: Format,
  lines: readonly Line[],
  profile: Profile,
  { target, name }: SettingChange,
): Line | undefined =>
  format
    .listKeys(target, name)
    .flatMap((key) =>
      ['base', profile].flatMap((each) => lines.filter((line) => line.key === key && line.profile === each)),
    )
    .at(-1);

const literal = /\w+(?=\}*$)/;

function checkValues(
  format: Format,
  before: Line[],
  after: Line[],
  groups: SettingChange[][],
  done: SettingChange[],
): void {
  for (const group of groups) {
    const read = (lines: Line[], profile: Profile) =>
      group.map((each) => findLine(format, lines, profile, each)?.value);
    const wanted = read(before, 'prod').map((old, i) =>
      done.includes(group[i]!) ? (old ?? 'unset').replace(literal, group[i]!.value) : old,
    );
    expect(read(after, 'prod')).toEqual(wanted);
    const hasOwn = group.some((each) => findLine(format, before, 'batch', each)?.profile === 'batch');
    expect([read(before, 'batch'), ...(hasOwn ? [] : [wanted])]).toContainEqual(read(after, 'batch'));
    expect([read(before, 'base'), wanted]).toContainEqual(read(after, 'base'));
  }
  const identify = ({ profile, key }: Line): string => profile + key;
  const changed = done.map((each) => identify(findLine(format, after, 'prod', each)!));
  const listOthers = (lines: Line[]): Line[] => lines.filter((line) => !changed.includes(identify(line)));
  expect(listOthers(after)).toEqual(listOthers(before));
  expect(new Set(after.map(identify)).size).toBe(after.length);
}

/** Each comment with the key beside it or below it, the line ends, and the byte order mark. */
const describeLayout = (text: string) => ({
  comments: text.match(/^# .*\s+\S+|^.*\S +# .*/gm)?.map((line) => line.replace(/[:=].* #/, '')),
  hasMixedLineEnds: text.includes('\r') && /[^\r]\n/.test(text),
  hasMark: text.startsWith('\ufeff'),
  hasEnd: text.endsWith('\n'),
});

test.each(formats)('after the patch, exactly the listed values differ: $title', async (format) => {
  const [option, timeouts, others] = format.isOfBrokers
    ? ['brokerConfig', ofBrokers, []]
    : ['clientConfig', ofClients, [acks]];
  let complete = 0;
  const property = fc.property(
    generateFile(format, [...timeouts, ...others]),
    fc.subarray(timeouts, { minLength: 1 }),
    (text, chosen) => {
      const listed = [...others, ...chosen];
      const { after, patched, unpatched } = applyPatch(option, { [format.file]: text }, listed);
      const select = (parts: readonly { covers: string[] }[]): SettingChange[] =>
        listed.filter(({ target, name }) => parts.some(({ covers }) => covers.includes(`${target} ${name}`)));
      const done = select(patched);
      expect(select(unpatched)).toEqual(listed.filter((each) => !done.includes(each)));
      expect([[], chosen]).toContainEqual(done.filter((each) => each !== acks));
      checkValues(format, readLines(format, text), readLines(format, after), [timeouts, others], done);
      expect(describeLayout(after)).toEqual(describeLayout(text));
      for (const { obstacle } of unpatched) expect(['profile', 'variable']).toContain(obstacle.kind);
      if (unpatched.length === 0) complete++;
    },
  );
  await fc.assert(property, { numRuns });
  expect(complete).toBeGreaterThanOrEqual(format.hasProfiles ? 1 : numRuns);
});
