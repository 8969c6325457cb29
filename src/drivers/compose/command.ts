/** Runs Docker Compose. */
import { existsSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { EnvironmentError, StartError, UsageError } from '../../base/errors.ts';
import { launch, runSync } from '../../base/launch.ts';
import { unlessAborted } from '../../base/promises.ts';
import { lastLines } from '../../base/run-command.ts';
import type { ComposeModel } from './model.ts';

let program: string[] | undefined;

/** @throws EnvironmentError if it is missing or too old */
export function findCompose(): string[] {
  const isUsable = (command: string[]): boolean => {
    const { status, stdout } = runSync([...command, 'version', '--short']);
    // Some builds call their version "dev".
    return status === 0 && !/^v?1\./.test(stdout!);
  };
  program ??= [['docker', 'compose'], ['docker-compose']].find(isUsable);
  if (program !== undefined) return program;
  throw new EnvironmentError('Docker Compose 2 or newer is not installed; install it to use a Compose file');
}

/**
 * Reads the services of all profiles, with variables and includes resolved. It needs no engine.
 * @throws UsageError if Compose refuses the file
 */
export function readComposeFile(file: string): ComposeModel {
  if (!existsSync(file)) throw new UsageError(`the Compose file ${file} does not exist`);
  // Compose adds the override file by itself only if no file is named.
  const overrides = ['yml', 'yaml'].map((type) => file.replace(/(\.ya?ml)?$/, `.override.${type}`));
  const files = [file, overrides.find(existsSync) ?? []].flat().flatMap((each) => ['--file', each]);
  const args = [...files, '--profile', '*', 'config', '--format', 'json'];
  const { status, stdout, stderr } = runSync([...findCompose(), ...args]);
  if (status !== 0) throw new UsageError(`Compose cannot read ${file}: ${findComplaint(stderr ?? '')}`);
  const model: ComposeModel = { services: {}, ...JSON.parse(stdout!) };
  // COMPOSE_PROFILES can come from the environment or from .env. The services that it selects always start.
  if (Object.values(model.services).some(({ profiles }) => profiles !== undefined)) {
    const { stdout: active } = runSync([...findCompose(), ...files, 'config', '--services']);
    for (const name of active?.match(/\S+/g) ?? []) delete model.services[name]?.profiles;
  }
  return model;
}

/**
 * The model goes to the standard input, so that its secrets are never in a file.
 * @throws StartError with the complaint of Compose
 */
export async function runCompose(
  model: ComposeModel & { name: string },
  args: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  // The option has precedence over COMPOSE_PROJECT_NAME, which may name the team's running project.
  const options = ['--project-name', model.name, '--file', '-', '--ansi', 'never'];
  const { child, closed, end } = launch([...findCompose(), ...options, ...args], {
    group: 'dependent',
    stdio: ['pipe', 'ignore', 'pipe'],
  });
  child.stdin!.end(JSON.stringify(model));
  const output = text(child.stderr!);
  const { status } = await unlessAborted(closed, signal).finally(() => end());
  if (status !== 0)
    throw new StartError(`"docker compose ${args[0]}" failed: ${findComplaint(await output)}`);
}

const findComplaint = (output: string): string =>
  lastLines(output.replaceAll(/^(.*level=warning| *(Container|Network|Volume) ).*$/gm, ''));
