import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import type { Language } from './language.ts';

export const go: Language = {
  extension: 'go',
  needs: [{ program: 'go', package: 'golang-go' }],
  async build(cwd, name, version, others) {
    const path = getModulePath(name, version);
    const source = join(cwd, 'billing.go');
    writeFileSync(source, readFileSync(source, 'utf8').replaceAll(name, path));
    const requires = [`${path}@${version}`, ...others].map(
      (each) => `require ${each.replace(/@v?/, ' v')}\n`,
    );
    writeFileSync(join(cwd, 'go.mod'), `module billing\n\ngo 1.27.0\n\n${requires.join('')}`);
    const env = { ...process.env, CGO_ENABLED: '0' };
    await runCommand('go', ['build', '-mod=mod', '-buildvcs=false'], { cwd, env });
  },
  getCommand: (folder) => [join(folder, 'billing')],
};

/** sarama moved with 1.40, and Go accepts a version only under the path that it was released with. */
function getModulePath(name: string, version: string): string {
  const isBeforeMove = version.localeCompare('1.40', 'en', { numeric: true }) < 0;
  return isBeforeMove ? name.replace('IBM/sarama', 'Shopify/sarama') : name;
}
