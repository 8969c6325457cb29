/** What the patch changes in files with profiles, sections and variables, and what it leaves to the team. */
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { DiagnosedCause } from '../../../src/judge/diagnosis/cause.ts';
import type { SettingChange } from '../../../src/judge/diagnosis/changes.ts';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { listNextSteps } from '../../../src/reports/objectives/next-steps.ts';
import { writeReports } from '../../../src/reports/write-reports.ts';
import { PatchRefusal } from '../../../src/session/patch/file-edit.ts';
import { proveEdit } from '../../../src/session/patch/prove-edit.ts';
import { reference } from '../../findings/stored-runs.ts';
import { createFolder, readFolder } from '../../jobs/init/folder.ts';
import { applyPatch, splitMarked } from './apply-patch.ts';

const session: SettingChange = {
  target: 'consumer',
  library: 'java',
  name: 'session.timeout.ms',
  value: '5000',
};
const heartbeat: SettingChange = { ...session, name: 'heartbeat.interval.ms', value: '500' };
const lag: SettingChange = { target: 'broker', name: 'replica.lag.time.max.ms', value: '7000' };
const both = [heartbeat, session];
const consumer = 'spring.kafka.consumer';
const sessionKey = `${consumer}.properties.session.timeout.ms`;
const profile = (name: string): string => `#---\nspring.config.activate.on-profile=${name}\n`;
const [properties, yaml] = ['application.properties', 'application.yml'];

test.each<[string, string, SettingChange[], string]>([
  [
    'keeps an inactive profile',
    properties,
    [session],
    `${sessionKey}=«40000|5000»\n${profile('slow')}${sessionKey}=90000\n`,
  ],
  [
    'adds a key for all profiles',
    properties,
    [session],
    `spring.profiles.active=dev\n«|${sessionKey}=5000\n»${profile('dev')}${consumer}.group-id=g\n`,
  ],
  [
    'keeps the timeouts of a profile together',
    properties,
    both,
    `spring.profiles.active=eu\n${profile('eu')}${sessionKey}=«40000|5000»\n«|${consumer}.properties.heartbeat.interval.ms=500\n»`,
  ],
  [
    'takes dashes below a comment for a comment',
    properties,
    [session],
    `${consumer}.group-id=g\n# Web\n#---\nserver.port=80\n«|${sessionKey}=5000\n»`,
  ],
  [
    'keeps nested variables',
    yaml,
    [],
    `spring:\n  kafka:\n    producer:\n      acks: '\${OUTER:\${INNER:«0|all»}}'\n`,
  ],
  ['changes acks under properties', yaml, [], 'spring.kafka.producer:\n  properties:\n    acks: «0|all»\n'],
  [
    'changes flat keys in place',
    yaml,
    [heartbeat],
    'spring:\n  kafka.producer.acks: «0|all»\n  kafka.consumer.heartbeatInterval: «3s|500»\n',
  ],
  [
    'gives Kafka Streams its own setting',
    'streams.properties',
    [{ target: 'producer', name: 'commit.interval.ms', value: '500' }],
    'application.id=a\ncommit.interval.ms=«9000|500»\n',
  ],
  [
    'ignores a similar key of the application',
    properties,
    [session],
    `${consumer}.group-id=g\nserver.servlet.session.timeout=\${IDLE:30m}\n«|${sessionKey}=5000\n»`,
  ],
])('the patch %s', (_, name, changes, marked) => {
  const [before, after] = splitMarked(marked);
  expect(applyPatch('clientConfig', { [name]: before }, changes)).toMatchObject({ after, unpatched: [] });
});

test.each<[string, Record<string, string>]>([
  ['sections', { 'kafka.ini': '[kafka]\ngroup.id=g\n[database]\nhost=db\n' }],
  [
    'profile',
    { [properties]: `${sessionKey}=40000\n${profile('slow')}${consumer}.heartbeat-interval=10s\n` },
  ],
  [
    'profile',
    {
      [properties]: `${sessionKey}=40000\n`,
      'application-slow.yml': 'spring.kafka.properties.heartbeat.interval.ms: 9000\n',
    },
  ],
  [
    'no-effect',
    { [properties]: 'spring.profiles.active=eu\n', 'application-eu.yml': `${sessionKey}: 40000\n` },
  ],
  ['variable', { [properties]: `app.session-timeout=40000\n${sessionKey}=\${app.session-timeout}\n` }],
  ['variable', { [properties]: `spring.kafka.properties.session.timeout.ms=\${SESSION_MS:40000}\n` }],
  ['layout', { [yaml]: `${sessionKey}: &wait 40000\ndatabase:\n  timeout: *wait\n` }],
])('leaves all timeouts to the team: %s (%#)', (kind, texts) => {
  expect(applyPatch('clientConfig', texts, both)).toMatchObject({
    diff: '',
    patched: [],
    unpatched: [{ covers: { length: 2 }, obstacle: { kind } }],
  });
});

test.each([
  ['set', both, { consumer: { [heartbeat.name]: '9000' } }],
  ['broker-limit', [...both, { ...lag, name: 'group.min.session.timeout.ms', value: '5000' }], {}],
])('patches acks without the timeouts: %s', (kind, changes, overrides) => {
  expect(applyPatch('clientConfig', { 'client.properties': 'acks=1\n' }, changes, overrides)).toMatchObject({
    after: 'acks=all\n',
    unpatched: [{ subject: 'timeouts', obstacle: { kind } }],
  });
});

test.each([
  ['producer', 'fetch.max.wait.ms=10000\n'],
  ['consumer', 'request.timeout.ms=2000\ndelivery.timeout.ms=4000\n'],
] as const)('the request timeout of the %s must not break the other client', (target, text) => {
  const change = { target, name: 'request.timeout.ms', value: '9000' };
  expect(applyPatch('clientConfig', { 'client.properties': text }, [change])).toMatchObject({
    diff: '',
    unpatched: [{ obstacle: { kind: 'shared' } }],
  });
});

test('does not patch the output of kafka-configs.sh', () => {
  const text = `${lag.name}=9000 sensitive=false synonyms={STATIC_BROKER_CONFIG:${lag.name}=9000}\n`;
  expect(applyPatch('brokerConfig', { 'brokers.txt': text }, [lag]).unpatched).toMatchObject([
    { obstacle: { kind: 'output' } },
  ]);
});

test.each(['a=1 b=1 $V # c', 'a=2 b=2 $V # c', 'a=2 b=1 # c', 'a=2 b=1 $V'])(
  'the proof refuses the edit %s',
  (edited) => {
    const read = (text: string) => Object.fromEntries(text.match(/\w=\d/g)!.map((pair) => pair.split('=')));
    const prove = (text: string): void =>
      proveEdit(
        { path: '', isCopy: false, parts: [], read },
        { subject: 'timeouts', covers: [], wanted: { a: '2' }, edit: String },
        'a=1 b=1 $V # c',
        text,
      );
    prove('a=2 b=1 $V # c');
    expect(() => prove(edited)).toThrow(PatchRefusal);
  },
);

test('says that the brokers come first if the patch has only the clients', () => {
  const { patched } = applyPatch('clientConfig', { 'client.properties': 'acks=all\n' }, both);
  const cause = { harm: 'outage', occurrences: [{ index: 0 }], includes: [] };
  const advise = (changes: SettingChange[]): string =>
    listNextSteps([{ ...cause, changes } as unknown as DiagnosedCause], { patched }, false).join();
  expect(advise([...both, lag])).toContain('Change the brokers before');
  expect(advise(both)).not.toContain('Change the brokers before');
});

test('the reports say what to change by hand, in which file, and why', () => {
  const night = readResults(join(reference, 'teams', 'logistics', 'red'));
  const { changes } = diagnose(night);
  const { patched, unpatched } = applyPatch('clientConfig', { 'kafka.ini': '[a]\nacks=1\n[b]\n' }, changes);
  const folder = createFolder();
  writeReports(folder, { ...night, patched, unpatched }, {});
  const { 'summary.md': markdown, 'report.html': html } = readFolder(folder);
  const pageData = inflateRawSync(Buffer.from(/id="data">([^<]*)/.exec(html!)![1]!, 'base64'));
  for (const text of [markdown!.replaceAll('\\', ''), String(pageData)]) {
    expect(text).toContain('In kafka.ini (by hand), for java');
    expect(text).toContain(
      'Change acks and all listed timeouts in kafka.ini by hand, because the file has several sections',
    );
  }
});
