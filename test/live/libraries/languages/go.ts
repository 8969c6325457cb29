import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import type { Language } from './language.ts';

export const go: Language = {
  extension: 'go',
  needs: [{ program: 'go', package: 'golang-go' }],
  async build(cwd, name, version) {
    writeFileSync(join(cwd, 'go.mod'), `module billing\n\ngo 1.26.0\n\nrequire ${name} v${version}\n`);
    const env = { ...process.env, CGO_ENABLED: '0' };
    await runCommand('go', ['build', '-mod=mod', '-buildvcs=false'], { cwd, env });
  },
  getCommand: (folder) => [join(folder, 'billing')],
};
