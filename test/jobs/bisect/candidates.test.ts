import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { listConfigurations, listReleases } from '../../../src/jobs/bisect/candidates.ts';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import { topicSchema } from '../../../src/runner/experiment/topic.ts';

test.each<[string, string, string]>([
  ['3.8.1', '4.1.2', '3.8.1 3.9.2 4.0.2 4.1.2'],
  ['4.1.2', '3.8.1', '4.1.2 4.0.2 3.9.2 3.8.1'],
  ['3.9.0', '4.0.0', '3.9.0 3.9.2 4.0.0'],
])('the releases between %s and %s', (good, bad, releases) => {
  const points = listReleases(good, bad, {});
  expect(points.map(({ kafkaVersion }) => kafkaVersion).join(' ')).toBe(releases);
});

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-bisect-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function listBetween(good: string, bad: string, mode: 'kraft' | 'kraft-combined' = 'kraft') {
  const files = [join(folder, 'good.properties'), join(folder, 'bad.properties')] as const;
  writeFileSync(files[0], good);
  writeFileSync(files[1], bad);
  const topic = topicSchema.parse({});
  return listConfigurations(files, wantCluster([mode], {}, {}), topic);
}

describe('between two configurations', () => {
  const good = 'broker.id=1\nnum.io.threads=8\r\nbroker.session.timeout.ms=9000\nnum.network.threads=3\n';
  const bad = 'broker.id=7\nnum.network.threads=5\nbroker.session.timeout.ms=60000\nnum.io.threads=8\n';

  test('one setting after the other changes, without addresses and ids', () => {
    const { points, untested } = listBetween(good, bad);
    expect(untested).toEqual(['broker.id']);
    expect(points.map(({ name }) => name)).toEqual([
      'good.properties',
      'broker.session.timeout.ms=60000 instead of 9000 on the controllers',
      'num.network.threads=5 instead of 3',
    ]);
    const [first, second, third] = points.map(({ settings }) => settings);
    expect(first).toMatchObject({ broker: { 'broker.session.timeout.ms': '9000' } });
    expect(second).toMatchObject({
      broker: { 'broker.session.timeout.ms': '60000', 'num.network.threads': '3' },
      controller: { 'broker.session.timeout.ms': '60000' },
    });
    expect(third).toMatchObject({ broker: { 'num.network.threads': '5', 'num.io.threads': '8' } });
  });

  test('a switch to TLS is one step, and stays on for the later ones', () => {
    const { points, untested } = listBetween(
      'listeners=PLAINTEXT://:9092\nnum.io.threads=8',
      'listeners=SSL://:9093\nsecurity.inter.broker.protocol=SSL\nnum.io.threads=4',
    );
    expect(untested).toEqual([]);
    expect(points.map(({ name, settings }) => [name, settings.cluster?.security])).toEqual([
      ['good.properties', undefined],
      ['security=SSL instead of PLAINTEXT', 'SSL'],
      ['num.io.threads=4 instead of 8', 'SSL'],
    ]);
  });

  test('a setting that only one of them has gets its default', () => {
    const { points } = listBetween('num.io.threads=8\nnum.network.threads=3', 'num.io.threads=8');
    const [, last] = points;
    expect(last).toMatchObject({ name: 'num.network.threads=(default) instead of 3' });
    expect(last!.settings.broker).toEqual({ 'num.io.threads': '8' });
  });

  test('defaults of new topics count, but not how long the measured topic keeps its records', () => {
    const { points, untested } = listBetween(
      'min.insync.replicas=2\nlog.retention.hours=1',
      'min.insync.replicas=3\nlog.retention.hours=2',
    );
    expect(points.map(({ name }) => name)).toEqual(['good.properties', 'min.insync.replicas=3 instead of 2']);
    expect(untested).toEqual(['log.retention.hours']);
  });

  test('files without a difference, or only with one that has no effect, are refused', () => {
    expect(() => listBetween(good, good)).toThrow(/have the same settings/);
    expect(() => listBetween(good, good.replace('broker.id=1', 'broker.id=2'))).toThrow(
      /differ only in broker\.id/,
    );
  });
});
