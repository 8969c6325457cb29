import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { EnvironmentError, StartError, UsageError } from '../../../base/errors.ts';
import { captureCommand, lastLines } from '../../../base/run-command.ts';
import { findFiles, nameFiles } from './files.ts';
import { type ComposeModel, unescapeAll } from './model.ts';
import type { ComposeFiles } from './project.ts';
import { readModel } from './read-model.ts';
import { rememberEnvFiles, rememberProjectSecrets } from './secrets.ts';

/** Compose reads an ordinary file within a second. It waits for ever for a job that never ends. */
const limitsMs = { version: 60_000, config: 60_000, up: 10 * 60_000, build: 120 * 60_000 };

let program: string[] | undefined;

/** @throws EnvironmentError if it is missing or too old */
export async function findCompose(signal?: AbortSignal): Promise<string[]> {
  if (program !== undefined) return program;
  for (const command of [['docker', 'compose'], ['docker-compose']]) {
    const limits = { atMostMs: limitsMs.version, signal };
    const { status, stdout } = await captureCommand([...command, 'version', '--short'], limits);
    // Some builds call their version "dev".
    if (status !== 0 || /^v?1\./.test(stdout)) continue;
    program = command;
    return command;
  }
  throw new EnvironmentError('Docker Compose 2 or newer is not installed; install it to use a Compose file');
}

/**
 * Reads the services of all profiles, with variables and includes resolved, and remembers their secrets. It
 * needs no engine.
 * @throws UsageError if Compose refuses the file
 */
export async function readComposeFile(written: ComposeFiles, signal?: AbortSignal): Promise<ComposeModel> {
  const { files, folder } = findFiles(written);
  const name = nameFiles(written);
  // They differ if COMPOSE_FILE leads to another folder. Compose then reads the .env of both.
  const folders = [...new Set([dirname(resolve(files[0]!)), resolve(folder)])];
  // The complaints of Compose quote values.
  for (const each of folders) rememberEnvFiles(each);
  const envFiles =
    folders.length > 1 && !process.env.COMPOSE_ENV_FILES ? folders.map((each) => resolve(each, '.env')) : [];
  const read = async (args: string[], input = ''): Promise<string> => {
    const options = envFiles.filter(existsSync).flatMap((each) => ['--env-file', each]);
    const { status, stdout, stderr } = await captureCommand(
      [...(await findCompose(signal)), ...options, ...args],
      { name: `"docker compose config" for ${name}`, input, atMostMs: limitsMs.config, signal },
    );
    if (status !== 0) throw new UsageError(`Compose cannot read ${name}: ${findComplaint(stderr)}`);
    return stdout;
  };
  const model = await readModel((...args) => read([...files.flatMap((each) => ['--file', each]), ...args]));
  const sources = [model.configs, model.secrets].flatMap((each) => Object.values(each ?? {}));
  const environment = [...new Set(sources.flatMap((each) => each.environment ?? []))];
  // Compose does not print their values, and only Compose knows all the syntax of .env.
  const probe = JSON.stringify({ name: 'probe', services: { probe: { image: 'probe', environment } } });
  const args = ['--project-directory', folders[0]!, '--file', '-', 'config', '--format', 'json'];
  const values = environment.length > 0 ? JSON.parse(await read(args, probe)).services.probe.environment : {};
  model['x-variables'] = Object.fromEntries(
    Object.entries<string>(values ?? {}).filter(([, value]) => value !== null),
  );
  rememberProjectSecrets(model, unescapeAll(model['x-variables']));
  return model;
}

/**
 * The model goes to the standard input, so that its secrets are never in a file.
 * @throws StartError with the complaint of Compose, or if it takes too long
 */
export async function runCompose(
  model: ComposeModel & { name: string },
  args: readonly [keyof typeof limitsMs, ...string[]],
  signal: AbortSignal,
): Promise<void> {
  // Beside a command, Kafka can be all that a project has. Compose would refuse to start nothing.
  if (Object.keys(model.services).length === 0) return;
  // The option has precedence over COMPOSE_PROJECT_NAME, which may name the team's running project.
  const options = ['--project-name', model.name, '--file', '-', '--ansi', 'never'];
  const name = `"docker compose ${args[0]}"`;
  const { status, stderr } = await captureCommand([...(await findCompose(signal)), ...options, ...args], {
    name,
    input: JSON.stringify(model),
    env: { ...process.env, ...unescapeAll(model['x-variables'] ?? {}) },
    atMostMs: limitsMs[args[0]],
    signal,
  }).catch((error: Error) => {
    throw signal.aborted ? error : new StartError(error.message);
  });
  if (status !== 0) throw new StartError(`${name} failed: ${findComplaint(stderr)}`);
}

const findComplaint = (output: string): string =>
  lastLines(output.replaceAll(/^(.*level=warning| *(Container|Network|Volume) ).*$/gm, ''));
