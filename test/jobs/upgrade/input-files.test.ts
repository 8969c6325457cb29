import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { describeInputFiles } from '../../../src/jobs/upgrade/input-files.ts';
import type { InputFile } from '../../../src/jobs/upgrade/model/upgrade-json.ts';

const folder = mkdtempSync(join(tmpdir(), 'input-files-'));
afterAll(() => rmSync(folder, { recursive: true }));
const path = join(folder, 'input');

function describeContent(content: string | Buffer): InputFile {
  writeFileSync(path, content);
  return describeInputFiles({ '--broker-config': path, '--topics': undefined })[0]!;
}

const runSha256sum = (input: Buffer): string => execFileSync('sha256sum', { input }).toString().slice(0, 64);

test.each([
  [
    'Windows line ends and a byte-order mark',
    Buffer.from('\ufeffnum.partitions=3\r\nssl.client.auth=required'),
  ],
  ['Latin-1', Buffer.from('# Schlüssel\nbroker.id=1\n', 'latin1')],
  ['UTF-16', Buffer.from('\ufeffbroker.id=1\n', 'utf16le')],
  ['a topic that is named like a secret', Buffer.from('Topic: auth-token\tPartitionCount: 1\tConfigs:\n')],
])('a file with %s has the checksum of sha256sum', (_, bytes) => {
  expect(describeContent(bytes)).toEqual({ option: '--broker-config', path, sha256: runSha256sum(bytes) });
});

test.each<[string, number[]]>([
  ['a.b=1\nssl.key.password=SECRET\nc.d=2\n', [2]],
  ['num.partitions=3\nvendor.unlock=SECRET\n', [2]],
  ['#ssl.key.password = SECRET\r\nssl.keystore.password SECRET\r\nc.d=2', [1, 2]],
  ['sasl.jaas.config=Login required \\\nusername="a" \\\n  user_a="SECRET";\nc.d=2\n', [1, 2, 3]],
  ['kafka:\n  sasl.jaas.config: >\n    Login\n    SECRET\n  acks: all\n', [2, 3, 4]],
  ['env:\n  - name: KAFKA_SSL_KEY_PASSWORD\n    value: SECRET\n  - name: A\n', [2, 3]],
  ['client:\n  passwords:\n  - SECRET\n  users: [a]\n', [2, 3]],
  ['service:\n  command: ./billing --db postgres://app:SECRET@db/shop\nmax-outage: 5s\n', [2]],
])('the checksum does not depend on a secret, and sed reproduces it: %j', (text, secretLines) => {
  const first = describeContent(text.replaceAll('SECRET', 'one'));
  expect(describeContent(text.replaceAll('SECRET', 'other'))).toEqual(first);
  const kept = execFileSync('sed', [secretLines.map((line) => `${line}d`).join(';'), path]);
  expect(first).toMatchObject({ secretLines, sha256: runSha256sum(kept) });
});

test('does not open a pipe again', () => {
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  expect(describeInputFiles({ '--topics': pipe })).toEqual([{ option: '--topics', path: pipe }]);
});
