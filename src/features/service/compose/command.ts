import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { Tags } from 'yaml';
import { EnvironmentError, StartError, UsageError } from '../../../base/errors.ts';
import { captureCommand, lastLines } from '../../../base/run-command.ts';
import { yaml } from '../../../base/text/yaml.ts';
import { findFiles, nameFiles } from './files.ts';
import { type ComposeModel, unescapeAll } from './model.ts';
import type { ComposeFiles } from './project.ts';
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

/** Runs Compose on the files of the project. @throws UsageError if it fails */
type Read = (...args: string[]) => Promise<string>;

/**
 * Gets the model from `docker compose config`, and works around the gaps in its output. Services whose
 * profile is active lose their `profiles`.
 */
export async function readModel(read: Read): Promise<ComposeModel> {
  const model = await readConfig(read, '--profile', '*', 'config').catch(
    ifRefused(() => readEachProfile(read)),
  );
  // COMPOSE_PROFILES can come from the environment or from .env.
  if (Object.values(model.services).some(({ profiles }) => profiles !== undefined)) {
    // The project may be valid only with the profile of the tested service.
    const active = await read('config', '--services').catch(ifRefused(() => ''));
    for (const name of active.match(/\S+/g) ?? []) delete model.services[name]?.profiles;
  }
  return model;
}

const ifRefused =
  <Result>(handle: (error: UsageError) => Result) =>
  (error: unknown): Result => {
    if (error instanceof UsageError) return handle(error);
    throw error;
  };

/** Profiles can exclude each other, or need a file that only production has. */
async function readEachProfile(read: Read): Promise<ComposeModel> {
  const model = await readConfig(read, 'config');
  for (const profile of (await read('config', '--profiles')).match(/\S+/g) ?? []) {
    const more = await readConfig(read, '--profile', profile, 'config', '--no-consistency').catch(
      ifRefused(({ message }): undefined => {
        model.profileProblem ??= `with the profile ${profile}, ${message}`;
      }),
    );
    for (const part of ['services', 'volumes', 'configs', 'secrets'] as const)
      Object.assign(model, { [part]: { ...more?.[part], ...model[part] } });
  }
  return model;
}

/** Compose does not quote a text such as 12e4567 if it is too large for a number. */
const onlyPlainNumbers = (tags: Tags): Tags => tags.filter((tag) => typeof tag === 'string' || !tag.format);

async function readConfig(read: Read, ...args: string[]): Promise<ComposeModel> {
  const printed = await read(...args, '--format', 'json').then(JSON.parse, async (error: Error) => {
    // Compose cannot print the path of an SSH key as JSON.
    if (!error.message.includes('SSHKey')) throw error;
    return yaml.parse(await read(...args), { customTags: onlyPlainNumbers });
  });
  const model: ComposeModel = { services: {}, ...printed };
  // Compose would reject its own output for these two.
  for (const { build, ulimits } of Object.values(model.services)) {
    if (Array.isArray(build?.ssh)) build.ssh = build.ssh.map((key: string) => key.replace(': ', '='));
    for (const limit of [ulimits, build?.ulimits].flatMap((each) => Object.values(each ?? {})))
      if (typeof limit === 'object') Object.assign(limit!, { soft: 0, hard: 0, ...limit });
  }
  return model;
}
