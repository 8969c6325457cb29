import { describe, expect, test } from 'vitest';
import { readSituation } from '../../../../src/entry/commands/timeout-situation.ts';
import { advise } from '../../../../src/judge/analysis/timeouts/advise.ts';
import { execute } from '../../../entry/commands/execute.ts';
import { readProofCommand } from '../../../entry/commands/proof-command.ts';
import { adviceFolders, longestOutageMs, readDefaultOutagesMs } from '../../../findings/sections/timeouts.ts';
import { readFolder } from '../../../findings/stored-runs.ts';

describe.each(adviceFolders)('%s', (folder) => {
  const results = readFolder(folder);
  const { set = [], mode, run, command = '' } = results[0]!;

  test('has the settings that are advised today, and passed', async () => {
    const options = command.match(/--(mode|client|max-outage|longest-pause) \S+/g)!.join(' ');
    const { stdout } = await execute(['recommend', ...options.split(' ')]);
    expect(readProofCommand(stdout).filter((word) => word.includes('='))).toEqual(set);
    expect(results.filter(({ outcome }) => outcome !== 'passed')).toEqual([]);
  });

  test('has no outage above its estimate', () => {
    const flags = { dir: [], set: [...set], mode: [mode], client: run!.objectives!.clients[0]! };
    expect(results.map(({ experiment }) => experiment)).toContain('broker-hangs');
    for (const { failure, currentMs } of advise(readSituation(flags, 0, () => {}).situation, 0).outages) {
      const runs = results.filter(({ experiment }) => failure.experiments.includes(experiment));
      for (const each of runs)
        expect(longestOutageMs(each.run!), each.experiment).toBeLessThanOrEqual(currentMs);
    }
  });
});

test.each(['java', 'librdkafka'])('with its defaults, %s has no outage above its estimate', (client) => {
  const { outages } = advise(readSituation({ dir: [], client }, 0, () => {}).situation, 0);
  // The only pipeline for librdkafka has transactions, so it can always crash inside one.
  const checked = outages.filter(
    ({ failure }) => client === 'java' || failure.title !== 'a consumer crashes',
  );
  for (const { failure, currentMs } of checked)
    for (const name of failure.experiments)
      expect(Math.max(...readDefaultOutagesMs(client, name)), name).toBeLessThanOrEqual(currentMs);
});
