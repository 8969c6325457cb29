/** A suite removes the folders of its runs after a usage error, and keeps them after a failed start. */
import { expect, test, vi } from 'vitest';
import { StartError, UsageError } from '../../../src/base/errors.ts';
import { launchService } from '../../../src/features/service/run/launch-service.ts';
import { startService } from '../../../src/features/service/run/service.ts';
import { warmUpService } from '../../../src/features/service/run/warm-service.ts';

vi.mock('../../../src/features/service/run/launch-service.ts');
vi.mock('../../../src/features/service/run/warm-service.ts');

async function failWarmUp(launched: object): Promise<Error> {
  vi.mocked(launchService).mockResolvedValue(launched as never);
  vi.mocked(warmUpService).mockRejectedValue(new UsageError('3 of 200 inputs did not appear'));
  const context = { logFileOf: (name: string) => `nodes/service-${name}.log` };
  return await startService(context as never, {} as never).then(
    () => expect.unreachable(),
    (error) => error,
  );
}

test('a service that loses records in the warm-up keeps its log, and the error names it', async () => {
  const error = await failWarmUp({ started: {} });
  expect(error).toBeInstanceOf(StartError);
  expect(error.message).toBe('3 of 200 inputs did not appear\nLogs: nodes/service-*.log');
});

test('a service that was already running has no log to keep', async () => {
  expect(await failWarmUp({ started: undefined })).toBeInstanceOf(UsageError);
});
