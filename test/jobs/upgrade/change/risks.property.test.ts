import '../../../with-extensions.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareRisks } from '../../../../src/jobs/upgrade/change/compare-risks.ts';
import { readChange } from '../../../../src/jobs/upgrade/change/read-change.ts';
import { checkConfiguration } from '../../../../src/jobs/upgrade/upgrade-configuration.ts';
import { readSetup } from '../../../../src/kafka/setup/read-setup.ts';
import { assessRisks, type RiskOptions } from '../../../../src/session/risks/assess.ts';
import { placeAtRandom, printTopics } from '../../../session/risks/files.ts';
import { createFolder } from '../../init/folder.ts';
import { printProperties, withStaticQuorum } from './changed-files.ts';

const brokerSettings = fc.record({
  'min.insync.replicas': fc.constantFrom('1', '2', '3'),
  'default.replication.factor': fc.constantFrom('1', '2', '3'),
  'offsets.topic.replication.factor': fc.constantFrom('1', '2', '3'),
  'transaction.state.log.min.isr': fc.constantFrom('2', '3'),
  'unclean.leader.election.enable': fc.constantFrom('false', 'true'),
  'message.max.bytes': fc.constantFrom('1000000', '9000000'),
});

const changes = fc.record({
  before: brokerSettings,
  after: brokerSettings,
  placement: fc.integer({ min: 1, max: 1e6 }),
  client: fc.constantFrom('acks=all', 'acks=1', 'transactional.id=billing'),
  isTyped: fc.boolean(),
});

const mirror = 'clusters=a,b\na.bootstrap.servers=a:9092\nb.bootstrap.servers=b:9092\na->b.enabled=true\n';
const request = { from: '3.9.2', to: '3.9.2', mode: 'kraft-combined', maxOutageMs: 10_000 } as const;
const say = (): void => {};

function assess(options: RiskOptions, change?: string) {
  const files = readSetup(options, say);
  return { files, assessment: assessRisks(files, options, undefined, change) };
}

test('upgrade with a change reports every risk that run reports for the changed files', async () => {
  const folder = createFolder();
  const save = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const added = new Set<string>();
  await fc.assert(
    fc.asyncProperty(changes, async ({ before, after, placement, client, isTyped }) => {
      const options = {
        brokerConfig: save('old.properties', printProperties({ ...withStaticQuorum, ...before })),
        topics: save(
          'topics.txt',
          printTopics(placeAtRandom(placement, { topics: 3, partitions: 1, brokers: 4 })),
        ),
        clientConfig: save('client.properties', client),
        mirrorConfig: save('mm2.properties', mirror),
      };
      const toConfig = save('new.properties', printProperties({ ...withStaticQuorum, ...after }));
      const setAfter = Object.entries(after).map(([key, value]) => `broker:${key}=${value}`);
      const setup = assess(options, 'upgrade');
      const change = readChange(isTyped ? { setAfter } : { toConfig }, setup.files, request, say)!;
      const assessment = compareRisks(setup, change, options, undefined);
      const user = { ...change.before, change, assessment };
      const { findings } = (await checkConfiguration(request, user, undefined, say)).configuration.preflight!;

      for (const { name, topics = [] } of assess({ ...options, brokerConfig: toConfig }).assessment.risks) {
        const same = assessment.risks.filter((each) => each.name === name && each.effect !== 'cured');
        expect(same.flatMap((each) => each.topics ?? [])).toEqual(expect.arrayContaining([...topics]));
        expect(same, name).not.toEqual([]);
        for (const { problem, effect } of same) {
          expect(findings).toContainEqual(expect.objectContaining({ problem, effect }));
          if (effect === 'added') added.add(name);
        }
      }
    }),
  );
  // Today's risks alone would not have been enough.
  expect([...added]).toEqual(expect.arrayContaining(['too-few-replicas', 'mirror-record-size']));
});
