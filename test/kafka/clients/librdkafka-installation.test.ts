import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { findLibrdkafka } from '../../../src/kafka/clients/librdkafka-package.ts';
import { execute } from '../../entry/commands/execute.ts';
import { createFolder } from '../../jobs/init/folder.ts';

vi.mock(import('../../../src/kafka/clients/librdkafka-package.ts'), async (load) => ({
  ...(await load()),
  findLibrdkafka: vi.fn(),
}));

test.each([
  [
    'throw new Error("Could not locate the bindings file. Tried:")',
    'has no binary, because the install script',
  ],
  [
    'throw new Error("The module\\nhas NODE_MODULE_VERSION 127")',
    'was installed for another version of Node.js',
  ],
  ['process.exit(3)', 'cannot be loaded (exit code 3)'],
])('a package that does not load is refused while the run is planned: %s', async (source, cause) => {
  const folder = createFolder({ 'lib/index.js': source });
  vi.mocked(findLibrdkafka).mockReturnValue(join(folder, 'lib/index.js'));
  const { status, stderr } = await execute(['run', 'kill-leader', '--client', 'librdkafka', '--dry-run']);
  const message = stderr.replaceAll(/\s+/g, ' ');
  expect(message).toContain(`librdkafka ${cause}`);
  expect(message).toContain(`"npm --prefix ${folder} run install -- --update-binary"`);
  expect(status).toBe(64);
});
