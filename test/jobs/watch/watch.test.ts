/** How `watch` treats the user's command and limits. The cluster and the measurement are made up. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import type { watchCommands } from '../../../src/jobs/watch/definitions.ts';
import { followRestarts, type Restarts } from '../../../src/jobs/watch/follow-restarts.ts';
import type { WatchRequest } from '../../../src/jobs/watch/plan.ts';
import { watch } from '../../../src/jobs/watch/watch.ts';
import { type Ending, watchChange } from '../../../src/jobs/watch/watch-change.ts';
import type { RequestOf } from '../../../src/session/options/command.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';
import { createFolder } from '../../jobs/init/folder.ts';

vi.mock('../../../src/jobs/watch/watch-change.ts');
vi.mock('../../../src/session/check-runs.ts', () => ({ checkServices: async () => ({ warnings: [] }) }));
vi.mock('../../../src/jobs/watch/plan.ts', () => ({
  planWatch: async () => ({ topic: { name: 'watched' }, hasTopics: false }),
  announceWatch: () => [],
}));

async function runWatch(
  flags: Omit<RequestOf<typeof watchCommands.watch>, 'address'>,
  restarts: Restarts = followRestarts(3, 0),
): Promise<WatchRequest & Ending> {
  let seen: WatchRequest & Ending;
  vi.mocked(watchChange).mockImplementation(async (_, request, { act }) => {
    seen = { ...request, ...(await act({ marksFile: '', mark() {}, doubt() {}, restarts })) };
    return { suite: { results: [{}] }, status: 0 } as never;
  });
  await watch({ address: 'kafka:9092', ...flags }, terminalOf());
  return seen!;
}

test('--for lets the command finish, and measures it to its end', async () => {
  const done = join(createFolder({}), 'done');
  const command = ['sh', '-c', 'sleep 0.5 && touch "$0"', done];
  expect(await runWatch({ command, for: 10 })).toMatchObject({ by: 'itself', exitStatus: 0 });
  expect(existsSync(done)).toBe(true);
});

test('the watch outlasts a command that only requests restarts', async () => {
  const isOver = vi.fn((): boolean => isOver.mock.calls.length > 3);
  await runWatch({ command: ['true'] }, { notice() {}, countLeftOut: () => 0, expectEnd: () => isOver });
  expect(isOver).toHaveLastReturnedWith(true);
});

test('a dry run that sees no topic does not exit with 0', async () => {
  expect(await watch({ address: 'kafka:9092', command: [], dryRun: true }, terminalOf())).toBe(2);
});

test('outages have a limit without a command, too', async () => {
  expect(await runWatch({ command: [], for: 10 })).toMatchObject({ by: 'limit', maxOutageMs: 10_000 });
});
