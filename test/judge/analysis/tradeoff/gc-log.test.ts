import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readLongestPause } from '../../../../src/judge/analysis/tradeoff/gc-log.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-gc-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(content: string | Buffer, name = 'kafkaServer-gc.log'): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const at = '[2026-03-02T10:00:00.000+0000]';
const young = `${at}[gc] GC(3) Pause Young (Normal) (G1 Evacuation Pause) 620M->310M(1024M) 12.500ms`;
const full = `${at}[gc] GC(9) Pause Full (G1 Compaction Pause) 1020M->900M(1024M) 4200.000ms`;

test.each([
  ['G1', [young, full, `${at}[gc] GC(10) Concurrent Mark Cycle 9000.000ms`], 4_200],
  ['a decimal comma', [young.replace('12.500', '12,500')], 12.5],
  ['generational ZGC', [`${at}[gc,phases] GC(1) Y: Pause Mark Start (Major) 0.250ms`], 0.25],
  [
    'a stall of ZGC',
    [young, `${at}[gc] Allocation Stall (data-plane-kafka-request-handler-1) 1800.0ms`],
    1_800,
  ],
  [
    'safepoints',
    [
      young,
      `${at}[safepoint] Safepoint "ThreadDump", Reaching safepoint: 2999000000 ns, Total: 3000000000 ns`,
    ],
    3_000,
  ],
  [
    'stopped threads',
    ['4.1: Total time for which application threads were stopped: 2.5000000 seconds'],
    2_500,
  ],
  [
    'G1 of Java 8',
    [
      '4.1: [GC pause (G1 Evacuation Pause) (young), 0.5000000 secs]',
      ' [Times: user=0.90 sys=0.01, real=0.50 secs] ',
      '9.2: [GC concurrent-mark-end, 8.0000000 secs]',
    ],
    500,
  ],
  [
    'CMS of Java 8',
    [
      '3.0: [CMS-concurrent-mark: 9.000/9.500 secs] [Times: user=9.00 sys=0.00, real=9.50 secs] ',
      '4.1: [Full GC (System.gc()) 4.1: [CMS: 9K->8K(99K), 1.0 secs] 9K->8K(99K), 1.25 secs] [Times: user=1.2 sys=0.0, real=1.25 secs] ',
    ],
    1_250,
  ],
])('finds the longest pause of %s, and no time in which the broker ran', (_, lines, ms) => {
  expect(readLongestPause([write(lines.join('\n'))]).ms).toBeCloseTo(ms);
});

const endAt = (time: string, ms: number): string => `[${time}][gc] GC(1) Pause Full 9M->8M(9M) ${ms}.000ms`;

test.each([
  [
    'pauses that are 1 ms apart',
    [endAt('2026-03-02T10:00:59.000+0100', 1_500), endAt('2026-03-02T10:01:02.001+0100', 3_000)],
    4_501,
  ],
  ['the same with uptimes', [endAt('9,000s', 1_500), endAt('12,001s', 3_000)], 4_501],
  [
    'a short pause between long ones',
    [endAt('9000ms', 900), endAt('9055ms', 5), endAt('9905ms', 800)],
    1_805,
  ],
  [
    'Java 8, which logs the start',
    ['4.000: [GC pause (young)', ', 1.5000000 secs]', '5.501: [Full GC 9M->8M(9M), 3.0000000 secs]'],
    4_501,
  ],
  ['time for a heartbeat', [endAt('9.000s', 1_500), endAt('12.200s', 3_000)], 3_000],
  ['frequent short pauses', [endAt('9.000s', 8), endAt('9.050s', 8), endAt('9.100s', 8)], 8],
  ['a restart', [endAt('900.000s', 1_500), endAt('12.000s', 3_000)], 3_000],
  ['no times', [endAt('info', 1_500), endAt('info', 3_000)], 3_000],
  [
    'a collection that is also logged as a safepoint',
    [endAt('9.000s', 1_500), '[9.001s][safepoint] Safepoint "G1CollectFull", Total: 1502000000 ns'],
    1_502,
  ],
])('finds the longest freeze in a log with %s', (_, lines, ms) => {
  expect(readLongestPause([write(lines.join('\n'))]).ms).toBeCloseTo(ms);
});

test('reads a log as PowerShell saves it', () => {
  const file = write(Buffer.from(`\ufeff${young}\r\n${full}\r\n`, 'utf16le'));
  expect(readLongestPause([file])).toEqual({ ms: 4_200, file, pauses: 2, files: 1 });
});

test("reads the rotated logs in a folder and below, and not the broker's other logs", () => {
  write(young);
  write('', 'kafkaServer-gc.log.2');
  write(full.replace('4200', '9999'), 'server.log');
  mkdirSync(join(folder, 'broker-2'));
  const rotated = write(full, 'broker-2/kafkaServer-gc.log.1');
  expect(readLongestPause([folder])).toEqual({ ms: 4_200, file: rotated, pauses: 2, files: 2 });
});

test.each([
  ["Docker's JSON", JSON.stringify({ log: `${full}\n`, stream: 'stdout' }).replace('>', '\\u003e')],
  ['the JSON of a log shipper', JSON.stringify({ level: 1, event: { message: `${full}\r\n` } })],
  ['the log of a pod', `2026-03-02T10:00:00.1Z stdout F ${full}`],
  ['a CSV export', `"10:00","${full}","kafka-0"`],
  ['gzip', gzipSync(full)],
  ['the NUL bytes of copytruncate', `${'\0'.repeat(20e6)}${full}`],
  ['both', gzipSync(`${young}${'\0'.repeat(4096)}${full}`)],
])('reads a log in a folder with %s', (_, content) => {
  write(young);
  const file = write(content, 'kafkaServer-gc.log.1');
  expect(readLongestPause([folder])).toMatchObject({ ms: 4_200, file, files: 2 });
});

test('refuses a folder with a log that it cannot read, because the longest pause could be there', () => {
  write(young);
  const other = write('<gc-end durationms="4200" />', 'gc.1.xml');
  const cut = write(gzipSync(full).subarray(0, 40), 'gc.2.gz');
  const packed = write('BZh91AY', 'gc.3.bz2');
  expect(() => readLongestPause([folder])).toThrow(
    `${other}: no GC pauses found; ${cut}: the archive is corrupt or incomplete; ${packed}: this is an archive; unpack it first`,
  );
});

test('reads a folder with the log of a JVM that has not collected anything yet', () => {
  write(young);
  write('[2026-03-02T10:00:00.004+0000][gc] Using G1', 'kafkaServer-gc.log.0');
  expect(readLongestPause([folder])).toMatchObject({ files: 2, pauses: 1 });
});

test('refuses a file without a pause, which would look like a broker that never pauses', () => {
  const other = write('[2026-03-02 10:00:00,000] INFO Kafka Server started', 'server.log');
  expect(() => readLongestPause([write(young), other])).toThrow(`${other}: no GC pauses found`);
});
