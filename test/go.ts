/**
 * Checks the Go code: `node test/go.ts [format] [vet] [test]`. Without arguments, it runs all three checks.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { EnvironmentError } from '../src/base/errors.ts';
import { goFlags } from '../src/drivers/docker/images/compile-go.ts';
import { definitionFolder } from '../src/drivers/docker/images/definition.ts';
import { findOrInstallGo } from '../src/drivers/docker/images/go.ts';

const tools = definitionFolder('fault-tools');
/** A fixture of the live tests: one file, without a module. */
const fixture = join(import.meta.dirname, 'live/connect.go');
/** Only the live tests compile them, because they need the client libraries. */
const examples = ['../docs/examples', 'live/libraries/services'].map((path) =>
  join(import.meta.dirname, path),
);

const program = await findOrInstallGo(console.log).catch((error: Error) => {
  if (!(error instanceof EnvironmentError)) throw error;
  console.error(error.message);
  process.exit(2);
});

/** Uses the settings of the image build, so that both share Go's cache, and no C compiler is needed. */
function go(command: string, target: string, GOOS = process.env.GOOS): boolean {
  const env = { ...process.env, CGO_ENABLED: '0', GOOS };
  return (
    spawnSync(program, [command, ...goFlags, target], { cwd: tools, env, stdio: 'inherit' }).status === 0
  );
}

const checks: Record<string, () => boolean[]> = {
  format() {
    const root = execFileSync(program, ['env', 'GOROOT'], { cwd: tools, encoding: 'utf8' }).trim();
    // gofmt exits with 0 even if it lists files.
    const { status, stdout, stderr, error } = spawnSync(
      join(root, 'bin/gofmt'),
      ['-l', tools, fixture, ...examples],
      {
        encoding: 'utf8',
      },
    );
    if (stdout) console.error(`These files are not formatted. Run gofmt -w on them:\n${stdout}`);
    if (status !== 0) console.error(error?.message ?? stderr);
    return [status === 0 && stdout === ''];
  },
  vet: () => [go('vet', './...', 'linux'), go('vet', fixture)],
  test() {
    const isLinux = process.platform === 'linux';
    if (!isLinux) console.log('skipping the tests of node-host and slow-disk, which need Linux');
    return [go('test', isLinux ? './...' : './toxiproxy')];
  },
};

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(checks);
if (!names.every((name) => name in checks)) {
  console.error(`choose from these checks: ${Object.keys(checks).join(', ')}`);
  process.exit(64);
}
process.exit(names.flatMap((name) => checks[name]!()).every(Boolean) ? 0 : 1);
