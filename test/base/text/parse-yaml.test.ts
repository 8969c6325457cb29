import { expect, test } from 'vitest';
import { isYaml, parseYaml } from '../../../src/base/text/parse-yaml.ts';

test.each([
  'a:\n  b: 1',
  '# Values\na:   # all of them\n\n  # more\n  b: 1',
  'a:\n- b',
  'config: |\n  num.io.threads=16',
  'acks: "1"',
  '{"acks": 1}',
  '[\n {"a": 1}]',
  '- name: a',
  '```json\n{"acks": 1}\n```',
])('recognizes %j as YAML, whatever the name of the file', (text) => {
  expect(isYaml(text, '/dev/fd/63')).toBe(true);
});

test.each([
  'acks: 1\nlinger.ms: 5',
  'ssl.endpoint.identification.algorithm:\nacks: 1',
  '[default]\nacks=1',
  'acks=1\nssl.key.password: {x}',
  'ssl.keystore.key: \\\n  Proc-Type: 4',
])('recognizes %j as properties', (text) => {
  expect(isYaml(text, 'client.properties')).toBe(false);
});

test('the name of the file decides only if the content could be both', () => {
  expect(isYaml('acks: 1', 'client.YML')).toBe(true);
  expect(isYaml('acks=1', 'client.yml')).toBe(false);
});

test('reads values as Kubernetes and Spring do, without losing digits', () => {
  const text = '[off, "off", 30_000, 6.048e+08, 9223372036854775807, 4.0, 010, ~, @version@]';
  expect(parseYaml(text, { isYaml11: true })[0]!.data).toEqual([
    'false',
    'off',
    '30000',
    '604800000',
    '9223372036854775807',
    '4.0',
    '8',
    '',
    '@version@',
  ]);
});

test.each(['*s3cret', '!s3cret', '!s3cret!', '|s3cret', '"\\s3cret"', '"a" s3cret', 's3cret: x', '{s3cret'])(
  'refuses the value %s without showing it',
  (value) => {
    expect(() => parseYaml(`a: 1\npassword: ${value}`)).toThrow(
      /^line 2: this is not valid YAML: (?!.*cret)/,
    );
  },
);

test.each([
  'b: {{ .Values.b }}',
  'b: "{{ .Release.Name }}"',
  '{{- if $x }}\nb: 1',
  'b: {{ replicas }}',
  '{% if a %}',
])('refuses the template %j', (line) => {
  expect(() => parseYaml(`a: 1\n${line}`)).toThrow(/^line 2: this is a template; render it first/);
});

test('reads text from a chat, but no indentation that only looks like spaces', () => {
  expect(parseYaml('```yaml\na: 1\n```')[0]!.data).toEqual({ a: '1' });
  for (const text of ['a:\n\u00a0\u00a0b: 1', 'a:\n  b:\u00a01'])
    expect(() => parseYaml(text)).toThrow(/^line 2: replace the no-break spaces/);
});

test('accepts the templates of Prometheus, and those in comments', () => {
  expect(parseYaml('# {{ .Values.a }}\na: |\n  {{ $labels.pod }} is down')).toHaveLength(1);
});

test('tells a comment behind a value from a # in the value', () => {
  expect(parseYaml(`a: "b" # it's no longer {{ .Values.a }}`)[0]!.data).toEqual({ a: 'b' });
  for (const text of ['a: "b # {{ .Values.a }}"', 'a: b#{{ .Values.a }}'])
    expect(() => parseYaml(text)).toThrow(/this is a template/);
});

test.each(['[', '{"a": ', '- '])('refuses %j nested thousands of times', (opening) => {
  expect(() => parseYaml(`# deep\n${opening.repeat(20_000)}`)).toThrow(/^line 2: .* nested too deeply;/);
});

test('refuses a file that would take too long, and names a format that is faster', () => {
  expect(() => parseYaml('- a\n'.repeat(2_000_001))).toThrow(/more than 8 MB .*kafka-topics.sh --describe$/);
});
