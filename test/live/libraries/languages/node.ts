import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import type { Language } from './language.ts';

/** These releases import packages that they do not declare. */
const undeclared: Record<string, Record<string, string>> = {
  '@platformatic/kafka@1.27.0': { avsc: '5.7.9' },
};

export const node: Language = {
  extension: 'mjs',
  needs: [],
  async build(cwd, name, version, others) {
    const dependencies = { [name]: version, ...undeclared[`${name}@${version}`] };
    writeFileSync(join(cwd, 'package.json'), JSON.stringify({ dependencies }));
    await runCommand('npm', ['install', '--ignore-scripts', '--no-audit', ...others], { cwd });
  },
  // vitest sets NODE_ENV=test, with which kafkajs has other retries.
  getCommand: (folder) => ['env', 'NODE_ENV=production', process.execPath, join(folder, 'billing.mjs')],
};
