/** The written commands are applied to a model of a cluster, which knows nothing of the rules. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readSetup } from '../../../src/kafka/setup/read-setup.ts';
import { assessRisks } from '../../../src/session/risks/assess.ts';
import { writeRiskFiles } from '../../../src/session/risks/risk-files.ts';
import { enterProject } from '../project/in-project.ts';
import { printBrokers, printTopics, readCommands } from './files.ts';

interface Topic {
  name: string;
  minIsr: number;
  replicas: number[][];
  /** The last replica of its first partition is being added. */
  isMoving: boolean;
}

interface Cluster {
  /** A letter for each broker. */
  racks: string;
  ids: number[];
  down: readonly number[];
  topics: Topic[];
}

const clusters: fc.Arbitrary<Cluster> = fc
  .array(fc.integer({ min: 1, max: 3 }), { minLength: 1, maxLength: 4 })
  .map((sizes) => sizes.map((size, i) => 'abcd'[i]!.repeat(size)).join(''))
  .filter(({ length }) => length > 2)
  .chain((racks) => {
    const ids = Array.from(racks, (_, i) => i + 1);
    const topic = fc.integer({ min: 1, max: Math.min(4, ids.length) }).chain((count) =>
      fc.record({
        minIsr: fc.integer({ min: 1, max: 3 }),
        replicas: fc.array(
          fc.shuffledSubarray(ids, { minLength: count === 2 ? 1 : count, maxLength: count }),
          { minLength: 1, maxLength: 5 },
        ),
        isMoving: fc.constantFrom(false, false, false, count > 2),
      }),
    );
    return fc.record({
      racks: fc.constant(racks),
      ids: fc.constant(ids),
      down: fc.oneof(
        fc.constant([]),
        fc.subarray(ids, { minLength: 1, maxLength: Math.min(2, ids.length - 2) }),
      ),
      topics: fc.array(topic, { minLength: 1, maxLength: 6 }).map((all) => [
        ...all.map((each, i) => ({ ...each, name: `t${i}` })),
        // A broker that is down and has no replica would leave no trace in the files.
        { name: '__consumer_offsets', minIsr: 1, replicas: [ids], isMoving: false },
      ]),
    });
  });

function writePlan({ racks, down, topics }: Cluster): ReturnType<typeof assessRisks> {
  const described = topics.map(({ name, minIsr, replicas, isMoving }) => ({
    name,
    replicas,
    inSync: replicas.map((ids, i) =>
      ids.slice(0, isMoving && i === 0 ? -1 : undefined).filter((id) => !down.includes(id)),
    ),
    columns: isMoving
      ? [`Adding Replicas: ${replicas[0]!.at(-1)}\tRemoving Replicas: ${replicas[0]![0]}`]
      : [],
    config: { 'min.insync.replicas': `${minIsr}` },
  }));
  writeFileSync(
    'brokers',
    printBrokers(Array.from(racks, (rack, i) => (down.includes(i + 1) ? '-' : rack)).join('')),
  );
  writeFileSync('topics', printTopics(described));
  const paths = { brokerConfig: 'brokers', topics: 'topics' };
  const assessment = assessRisks(
    readSetup(paths, () => {}),
    paths,
  );
  writeRiskFiles('.', assessment);
  return assessment;
}

/** Also checks that no command stops the writes to a partition. */
function applyCommands({ topics, down }: Cluster): Topic[] {
  const after = structuredClone(topics);
  const find = (name: string): Topic => after.find((topic) => topic.name === name)!;
  for (const command of existsSync('reassignment.md') ? readCommands('.') : []) {
    const [, name, minIsr] = /--entity-name (\S+) --add-config min.insync.replicas=(\d)/.exec(command) ?? [];
    if (name) {
      find(name).minIsr = Number(minIsr);
      for (const ids of find(name).replicas) expect(ids.length).toBeGreaterThanOrEqual(Number(minIsr));
    }
    const file = /(\S+) --execute/.exec(command)?.[1];
    for (const move of file ? JSON.parse(readFileSync(file, 'utf8')).partitions : []) {
      const { replicas, minIsr, isMoving } = find(move.topic);
      const old = replicas[move.partition]!;
      expect(isMoving).toBe(false);
      expect(old.length).toBeGreaterThanOrEqual(minIsr);
      expect([...old, ...move.replicas].filter((id) => down.includes(id))).toEqual([]);
      expect([move.replicas[0], new Set(move.replicas).size]).toEqual([old[0], move.replicas.length]);
      replicas[move.partition] = move.replicas;
    }
  }
  return after;
}

function survivesEachFailure({ racks, ids }: Cluster, replicas: number[], minIsr: number): boolean {
  const byRack = [...Map.groupBy(ids, (id) => racks[id - 1]).values()];
  const failures = [...ids.map((id) => [id]), ...(byRack.length > 1 ? byRack : [])];
  return failures.every((lost) => replicas.filter((id) => !lost.includes(id)).length >= minIsr);
}

/** No new replica could go to a clearly emptier broker of the same rack. */
function expectEvenLoad({ racks, ids, down, topics }: Cluster, after: Topic[]): void {
  const all = after.flatMap(({ replicas, isMoving }) => replicas.flat().slice(isMoving ? 1 : 0));
  const load = (id: number): number => all.filter((each) => each === id).length;
  const old = topics.flatMap(({ replicas }) => replicas);
  for (const [i, replicas] of after.flatMap((topic) => topic.replicas).entries()) {
    const free = ids.filter((id) => !replicas.includes(id) && !down.includes(id));
    for (const added of replicas.filter((id) => !old[i]!.includes(id)))
      expect(free.filter((id) => racks[id - 1] === racks[added - 1] && load(id) < load(added) - 1)).toEqual(
        [],
      );
  }
}

test('each plan removes its risk, adds none, and uses no broker that is down', async () => {
  enterProject({});
  const covered: string[] = [];
  const check = (cluster: Cluster): void => {
    const { racks, ids, down, topics } = cluster;
    const { risks, reassignment } = writePlan(cluster);
    const after = applyCommands(cluster);
    expectEvenLoad(cluster, after);
    for (const [i, before] of topics.entries()) {
      const risk = risks.find(
        (each) => (each.reassigned ?? each.topicChange) && each.topics?.includes(before.name),
      );
      const minIsr = risk?.topicChange?.minIsr ?? before.minIsr;
      if (risk === undefined) expect(after[i]).toEqual(before);
      if (reassignment) expect(after[i]!.minIsr).toBe(minIsr);
      expect(minIsr).toBeGreaterThanOrEqual(Math.min(2, before.minIsr));
      // Having no plan is right only if the cluster lacks something.
      const isPossible =
        down.length === 0 && !before.isMoving && survivesEachFailure(cluster, ids, Math.max(2, minIsr));
      if (risk === undefined && !isPossible) continue;
      for (const [index, replicas] of after[i]!.replicas.entries()) {
        const isChanged = minIsr > before.minIsr || `${replicas}` !== `${before.replicas[index]}`;
        // The files do not have the rack of a broker that is down, so an old risk can be invisible.
        if (isChanged || down.length === 0) expect(survivesEachFailure(cluster, replicas, minIsr)).toBe(true);
      }
    }
    if (reassignment === undefined) return;
    covered.push(`${new Set(racks).size} racks`);
    if (down.length > 0) covered.push('down');
    if (topics.some(({ isMoving }) => isMoving)) covered.push('moving');
  };
  await fc.assert(fc.property(clusters, check), { numRuns: 400 });
  for (const kind of ['1 racks', '2 racks', '3 racks', '4 racks', 'down', 'moving'])
    expect(covered.filter((each) => each === kind).length, kind).toBeGreaterThan(9);
});
