import { expect, test } from 'vitest';
import { readLoadFlags } from '../../../src/features/load/run/flags.ts';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import { listExpectations } from '../../../src/runner/participants/index.ts';
import '../../with-extensions.ts';

const killLeader = await loadExperiment('kill-leader');

test('without the options, an experiment stays as it is', () => {
  expect(readLoadFlags({})(killLeader)).toBe(killLeader);
});

test.each([
  ['10MB/s', 10e6],
  ['10 mb/s', 10e6],
  ['0.5MiB/s', 524_288],
  ['800KB/s', 800e3],
  ['1Gbit/s', 125e6],
  ['80 Mbps', 10e6],
  ['80MBps', 80e6],
  ['1Mi/s', 2 ** 20],
])('--load %s', (load, rate) => {
  expect(readLoadFlags({ load })(killLeader).workload.load).toEqual({
    rate,
    recordSize: 1_000,
    consumers: 1,
    data: 0,
  });
});

test.each([
  [{ load: '10' }, '--load 10 is not valid: it must be written like 10MB/s or 1Gbit/s'],
  [{ load: '20000/s' }, 'written like 10MB/s'],
  [{ load: '20k/s' }, 'written like 10MB/s'],
  [{ load: '1MB/s', data: '' }, 'written like 1GB'],
  [{ load: '1MB/s', data: '1,5GB' }, 'written like 1GB'],
  [{ load: '1MB/s', loadConsumers: '' }, "--load-consumers '' is not valid: it must be a whole number"],
  [{ load: '10MB' }, 'written like 10MB/s'],
  [{ load: '10Mb/s' }, 'written like 10MB/s'],
  [{ load: '1TB/s' }, 'to 2 GB/s'],
  [{ load: '1MB/s', recordSize: '2MB' }, '--record-size 2MB is not valid: it must be from 10 B to 900 kB'],
  [
    { load: '1MB/s', loadPartitions: 'many' },
    '--load-partitions many is not valid: it must be a whole number',
  ],
  [{ data: '1GB' }, '--data needs a load'],
])('%o is refused', (flags, message) => {
  expect(() => readLoadFlags(flags)(killLeader)).toThrow(message);
});

test.each([
  ['1024', 1_024],
  ['2Ki', 2_048],
  ['0.5M', 500e3],
])('the size %s', (size, bytes) => {
  const { workload } = readLoadFlags({ load: '1MB/s', recordSize: size, data: size })(killLeader);
  expect(workload.load).toMatchObject({ recordSize: bytes, data: bytes });
});

test('an option changes only its part of the load of an experiment', async () => {
  const changed = readLoadFlags({ load: '2MB/s' })(await loadExperiment('empty-broker-throttled'));
  expect(changed.workload.load).toMatchObject({ rate: 2e6, data: 50e6, replicationThrottle: 3.5e6 });
});

test('the load must not lose records, unless the experiment loses some on purpose', async () => {
  const listMeasures = async (name: string) =>
    listExpectations(readLoadFlags({ load: '1MB/s' })(await loadExperiment(name)))
      .map(({ measure }) => measure)
      .filter((measure) => measure.startsWith('load.'));
  expect(await listMeasures('kill-leader')).toEqual(['load.stillBehind', 'load.lost']);
  expect(await listMeasures('unclean-election-loses')).toEqual(['load.stillBehind']);
});

test('with another load, an experiment that shows an overload expects the cluster to catch up', async () => {
  const overloaded = await loadExperiment('broker-dies-at-80-percent');
  const listOfLoad = (flags: { load?: string; recordSize?: string; brokers?: number }) =>
    listExpectations(readLoadFlags(flags)(overloaded)).filter(
      ({ measure }) => measure === 'load.stillBehind',
    );
  expect(listOfLoad({})).toMatchObject([{ atLeast: 1 }]);
  expect(listOfLoad({ brokers: 3, recordSize: '1kB' })).toMatchObject([{ atLeast: 1 }]);
  expect(listOfLoad({ load: '1MB/s' })).toMatchObject([{ equals: 0 }]);
  expect(listOfLoad({ brokers: 6 })).toMatchObject([{ equals: 0 }]);
});

test('with more data, the time limit of a demonstration no longer applies', async () => {
  const { expectations } = readLoadFlags({ data: '150MB' })(await loadExperiment('empty-broker-unthrottled'));
  expect(expectations.map(({ measure }) => measure)).not.toContain('load.catchUpMs');
});
