/** Installs a bug's library, and runs its experiment: npm run reproduce -- ID [--fixed] [options of run] */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { exitStatus } from '../../../src/base/errors.ts';
import { writeProject } from '../libraries/project.ts';
import { toProject } from './bug.ts';
import { bugs } from './bugs/index.ts';

const [id, ...options] = process.argv.slice(2);
const bug = bugs.find((each) => each.id === id);
if (bug === undefined) {
  console.error(`Name one of these bugs: ${bugs.map((each) => each.id).join(', ')}`);
  process.exit(exitStatus.usage);
}

const root = join(import.meta.dirname, '../../..');
const isFixed = options.includes('--fixed');
const folder = join(root, 'results/live-tests/track-record', `${id}${isFixed ? '-fixed' : ''}`);
const config = await writeProject(folder, toProject(bug, isFixed));
const command = [join(root, 'src/cli.ts'), 'run', bug.experiment, '--no-retry', '--config', config];
const others = options.filter((each) => each !== '--fixed');
process.exitCode =
  spawnSync(process.execPath, [...command, ...others], { stdio: 'inherit' }).status ?? exitStatus.failed;
