import { join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import type { Language } from './language.ts';

export const python: Language = {
  extension: 'py',
  needs: [{ program: 'python3', package: 'python3-venv' }],
  async build(cwd, name, version, others, isOld) {
    // Old releases have no wheels for a newer Python, or cannot be imported there.
    await runCommand(isOld ? 'python3.11' : 'python3', ['-m', 'venv', '.venv'], { cwd });
    await runCommand('.venv/bin/pip', ['install', `${name}==${version}`, ...others], { cwd });
  },
  getCommand: (folder) => [join(folder, '.venv/bin/python'), '-E', join(folder, 'billing.py')],
};
