import { expect, test } from 'vitest';
import { findOtherClusters } from '../../../src/drivers/docker/engine/leftovers.ts';
import {
  clusterLabel,
  keptLabel,
  ownerLabel,
  ownerLabels,
} from '../../../src/drivers/docker/engine/ownership.ts';
import { observeOtherClusters } from '../../../src/runner/disturbances/other-clusters.ts';

const ours = ownerLabels('ours');
const theirs = (cluster: string) => ({ [ownerLabel]: '{"pid":1}', [clusterLabel]: cluster });

const driverOf = (engine: object) => ({ findOtherClusters: () => findOtherClusters(engine as never) });

test('reports each other cluster once', async () => {
  let running = [ours, ours];
  const notes: [string, boolean][] = [];
  const listContainers = async ({ all }: { all?: boolean }) => {
    expect(all).not.toBe(true);
    return running.map((Labels) => ({ Labels }));
  };
  const listVolumes = async () => ({ Volumes: [] });
  const look = observeOtherClusters(driverOf({ listContainers, listVolumes }), (...note) => notes.push(note));
  await look();
  expect(notes).toEqual([]);
  running = [ours, theirs('kept'), theirs('kept')];
  await look();
  running = [ours, theirs('kept'), theirs('late')];
  await look();
  const started = 'was started on this machine during the run and may disturb the measurement';
  expect(notes).toEqual([
    [`another cluster (kept) ${started}`, true],
    [`another cluster (late) ${started}`, true],
  ]);
});

test('reports a cluster that an earlier run of the same process kept', async () => {
  const before = ownerLabels('kept');
  const engine = {
    listContainers: async () => [ours, before].map((Labels) => ({ Labels })),
    async listVolumes({ filters }: { filters: { label: string[] } }) {
      expect(filters.label).toEqual([keptLabel]);
      return { Volumes: [{ Labels: { ...before, [keptLabel]: 'true' } }] };
    },
  };
  const notes: string[] = [];
  await observeOtherClusters(driverOf(engine), (what) => notes.push(what))();
  expect(notes).toEqual([expect.stringContaining('another cluster (kept)')]);
});

test('does not take the one-off container of another command for a cluster', async () => {
  const Labels = { ...ownerLabels(), [ownerLabel]: '{"pid":1}' };
  const engine = { listContainers: async () => [{ Labels }], listVolumes: async () => ({ Volumes: [] }) };
  expect(await driverOf(engine).findOtherClusters()).toEqual([]);
});

test('ignores errors of the Docker engine', async () => {
  const notes: string[] = [];
  const listContainers = () => Promise.reject(new Error('connect ECONNREFUSED'));
  const engine = { listContainers, listVolumes: listContainers };
  await observeOtherClusters(driverOf(engine), (what) => notes.push(what))();
  expect(notes).toEqual([]);
});
