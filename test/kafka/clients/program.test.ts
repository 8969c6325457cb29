import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError, UsageError } from '../../../src/base/errors.ts';
import type { ReadOptions, WriteOptions } from '../../../src/kafka/clients/library.ts';
import { programLibrary } from '../../../src/kafka/clients/program.ts';
import type { Attempt, Producer } from '../../../src/kafka/requests/attempt.ts';
import { encodePayload } from '../../../src/kafka/requests/payload.ts';
import { createPidFile } from '../../processes.ts';

/** Acknowledges every record, except those to partition 9. */
const client = `
import { createInterface } from 'node:readline';
const { env, argv } = process;
const print = (line) => console.log(JSON.stringify(line));
console.log('a line of a library');
print({ name: 'startup_complete', timestamp: 1 });
if (argv[2] === 'consume') {
  print({ name: 'partitions_assigned' });
  print({ name: 'record_data', partition: 2, offset: 7, value: env.VALUE });
  process.stdin.resume().on('end', () => process.exit());
} else {
  createInterface({ input: process.stdin }).on('line', (line) => {
    const { partition, value } = JSON.parse(line);
    if (partition === 7) return;
    if (partition === 8) process.exit(3);
    if (partition === 9) print({ name: 'producer_send_error', value, exception: 'NOT_ENOUGH_REPLICAS', message: '' });
    else print({ name: 'producer_send_success', partition, offset: 5, value });
  });
}
`;

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'client-'));
  path = join(folder, 'client.mjs');
  writeFileSync(path, client);
});
afterEach(() => rmSync(folder, { recursive: true }));

const options = () => {
  const lines: string[] = [];
  return {
    access: { bootstrapServers: ['h:1'] },
    clientId: 'me',
    topic: 't',
    settings: {},
    lines,
    log: (line: string) => lines.push(line),
    signal: new AbortController().signal,
  };
};

async function open(): Promise<{ producer: Producer; lines: string[] }> {
  const { promise, resolve } = Promise.withResolvers<Producer>();
  const given = options();
  const drive = (producer: Producer) => {
    resolve(producer);
    return { stop: producer.close };
  };
  await programLibrary('mine', path).write!({ ...given, acks: -1, drive } as unknown as WriteOptions);
  return { producer: await promise, lines: given.lines };
}

describe('a program as a client library', () => {
  test('is killed if it does not exit, also behind a script without exec', async () => {
    const pid = createPidFile();
    path = join(folder, 'client.sh');
    const script = `#!/bin/sh\nsleep 60 &\necho $! > ${pid.path}\necho '{"name":"startup_complete"}'\nwait`;
    writeFileSync(path, script, { mode: 0o755 });
    const { producer } = await open();
    await Promise.all([producer.close(), pid.waitForEnd()]);
  });

  test('writes, and reports results', async () => {
    const { producer, lines } = await open();
    expect(await producer.send(0, 'a/0')).toEqual({ outcome: 'ok', offset: 5 });
    const refused: Attempt = { outcome: 'unknown', error: { name: 'NOT_ENOUGH_REPLICAS' } };
    expect(await producer.send(9, 'a/1')).toEqual(refused);
    await producer.close();
    expect(lines).toEqual(['a line of a library', 'the program exited (exit code 0)']);
  });

  test('that ends leaves its records unknown, and refuses further ones', async () => {
    const { producer } = await open();
    expect(await producer.send(8, 'a/0')).toEqual({ outcome: 'unknown', error: { name: 'PROGRAM_ENDED' } });
    expect(await producer.send(0, 'a/1')).toEqual({ outcome: 'fail', error: { name: 'PROGRAM_ENDED' } });
    await producer.close();
  });

  test('is not blamed for records that are pending when the run ends', async () => {
    const { producer } = await open();
    const pending = producer.send(7, 'a/0');
    await producer.close();
    expect(await pending).toEqual({ outcome: 'unknown', error: { name: 'UNANSWERED' } });
  });

  test('reads in a group', async () => {
    const reported: unknown[] = [];
    const record = (...each: unknown[]) => reported.push(each);
    vi.stubEnv('VALUE', encodePayload('probe-2/1').toString('latin1'));
    const reading = await programLibrary('mine', path).read!({
      ...options(),
      onDelivery: record,
      onPosition: record,
      onGroup: record,
    } as unknown as ReadOptions);
    await reading.close();
    expect(reported).toEqual([
      [{ what: 'joined', error: null }],
      [{ partition: 2, offset: 7, value: 'probe-2/1', corrupted: false }],
      [2, 8],
    ]);
  });

  test('that throws a very long error is named with its first line', async () => {
    writeFileSync(path, 'throw new Error("no binary" + "\\n tried a path".repeat(40));');
    await expect(open()).rejects.toThrow(/before it was ready: Error: no binary$/);
  });

  test('that throws at its start is named with its error, not with the end of its stack', async () => {
    writeFileSync(path, 'throw new TypeError("no broker");');
    await expect(open()).rejects.toThrow(/before it was ready: TypeError: no broker$/);
  });

  test('that forgets a field ends with the line', async () => {
    const print = (line: object) => `console.log('${JSON.stringify(line)}');`;
    const lines = [{ name: 'startup_complete' }, { name: 'record_data', partition: 0, offset: 0 }];
    writeFileSync(path, `${lines.map(print).join('\n')}\nprocess.stdin.resume();`);
    const reading = programLibrary('mine', path).read!({
      ...options(),
      groupId: 'g',
    } as unknown as ReadOptions);
    await expect(reading).rejects.toThrow(/the output line .*record_data.* has no valid "value"/);
  });

  test('that does not start is an error with its last output', async () => {
    writeFileSync(path, 'console.error("no such module"); process.exit(1)');
    await expect(open()).rejects.toThrow(EnvironmentError);
    await expect(open()).rejects.toThrow(/exited \(exit code 1\) before it was ready: no such module/);
  });

  test('is refused before a run if it cannot start', () => {
    const requireInstalled = (file: string) => programLibrary('mine', file).requireInstalled!();
    const script = join(folder, 'client.py');
    expect(() => requireInstalled(script)).toThrow(/there is no such file/);
    writeFileSync(script, '');
    expect(() => requireInstalled(script)).toThrow(/is not executable; run "chmod \+x/);
    chmodSync(script, 0o755);
    requireInstalled(script);
    requireInstalled(path);
    expect(() => requireInstalled(folder)).toThrow(UsageError);
  });
});
