/** Copies of the example teams, prepared as their README says. */
import { hash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runCommand } from '../../../src/base/run-command.ts';
import { findLibrdkafka, librdkafkaPackage } from '../../../src/kafka/clients/librdkafka-package.ts';
import { createFolder, readFolder } from '../../jobs/init/folder.ts';

const root = join(import.meta.dirname, '../../..');
export const teamResults: string = join(root, 'results/teams');

/** @returns a temporary folder with the team's files, and links to its built service */
export async function copyTeam(name: string): Promise<string> {
  const source = join(root, 'docs/examples/teams', name);
  const files = readFolder(source);
  const built = await prepareOnce(`${name}-${hash('sha256', JSON.stringify(files)).slice(0, 12)}`, (cwd) => {
    cpSync(source, cwd, { recursive: true });
    return 'pom.xml' in files ? buildJavaService(cwd) : installPythonPackages(cwd);
  });
  const folder = createFolder(files);
  for (const entry of readdirSync(built)) {
    if (!existsSync(join(folder, entry))) symlinkSync(join(built, entry), join(folder, entry));
  }
  return folder;
}

async function buildJavaService(cwd: string): Promise<void> {
  await runCommand('mvn', ['--batch-mode', '--quiet', 'compile', 'dependency:copy-dependencies'], { cwd });
}

async function installPythonPackages(cwd: string): Promise<void> {
  await runCommand('python3', ['-m', 'venv', '.venv'], { cwd });
  await runCommand(join(cwd, '.venv/bin/pip'), ['install', '-r', 'requirements.txt'], { cwd });
}

/** Prefers a copy that Node finds, such as in NODE_PATH, because the installation may compile librdkafka. */
export async function linkLibrdkafka(folder: string): Promise<void> {
  const path = join('node_modules', librdkafkaPackage);
  const main = findLibrdkafka();
  const installed = main
    ? join(dirname(main), '..')
    : join(await prepareOnce('librdkafka', installLibrdkafka), path);
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  symlinkSync(installed, join(folder, path));
}

async function installLibrdkafka(cwd: string): Promise<void> {
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ allowScripts: { [librdkafkaPackage]: true } }));
  // If no binary can be downloaded, the build must use the system's OpenSSL instead of downloading it.
  const env = { ...process.env, CKJS_LINKING: 'dynamic' };
  // Under `npm run --silent`, this npm would not say why it failed.
  await runCommand('npm', ['install', '--no-audit', '--loglevel=error', librdkafkaPackage], { cwd, env });
}

/** @returns the prepared folder, which later test runs reuse */
async function prepareOnce(key: string, prepare: (folder: string) => Promise<void>): Promise<string> {
  const folder = join(teamResults, '.cache', key);
  if (existsSync(`${folder}.done`)) return folder;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  await prepare(folder);
  writeFileSync(`${folder}.done`, '');
  return folder;
}
