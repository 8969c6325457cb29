import { expect, test } from 'vitest';
import { listStoredStudies, nameSettingOfStudy } from '../../../src/session/stored-studies.ts';
import { execute } from '../../entry/commands/execute.ts';
import { soundTopicOptions } from '../../judge/timeouts/known-setup.ts';

async function recommend(line: string): Promise<string> {
  const words = line.split(' ');
  const isStudy = !words[0]!.endsWith('.ms');
  const { stdout, stderr } = await execute(['recommend', ...words, ...(isStudy ? [] : soundTopicOptions)]);
  return (stdout + stderr).replaceAll(/\s+/g, ' ');
}

test.each(listStoredStudies())('%s and the advice for its setting name each other', async (study) => {
  const setting = nameSettingOfStudy(study);
  for (const pause of ['1s', '5s', '9s', '14s']) {
    const limits = `--longest-pause ${pause} --max-outage 25s`;
    const measured = await recommend(`${study} ${limits}`);
    expect(measured).toContain(`recommend ${setting} --max-outage`);
    expect(measured).toContain('"→" marks the recommended value.');
    const [, ofStudy] = measured.match(/Recommended: [a-z.]+=(\d+)/)!;
    const computed = await recommend(`${setting} ${limits}`);
    const [, advised] = computed.match(/(?:Set|Keep) \S+ of \w+ (?:to|at) (\d+)/)!;
    expect(computed).toContain(
      `${study} recommends ${advised === ofStudy ? 'the same value' : `${ofStudy}. The study`}`,
    );
  }
});

test.each([
  ['zookeeper.session.timeout.ms --longest-pause 5s --max-outage 25s', 'looks for the shortest outage'],
  [
    'broker.session.timeout.ms --longest-pause 5s --max-outage 12s',
    'chooses only among 3000, 6000, 9000 and',
  ],
  ['broker.session.timeout.ms --longest-pause 14s --max-outage 60s', 'accepts a leader election'],
  [
    'zookeeper.session.timeout.ms --longest-pause 2s --max-outage 60s --set zookeeper:tickTime=4000',
    'does not go below 8000',
  ],
  ['broker.session.timeout.ms --longest-pause 7s --max-outage 40s', 'a safety margin for pauses'],
  [
    'zookeeper.session.timeout.ms --longest-pause 2s --max-outage 3s',
    'none of these values meets your limit',
  ],
])('"recommend %s" says why the study differs', async (line, reason) => {
  expect(await recommend(line)).toContain(reason);
});
