/** Gets the model of a project from `docker compose config`, and works around the gaps in its output. */
import { parse, type Tags } from 'yaml';
import { UsageError } from '../../../base/errors.ts';
import type { ComposeModel } from './model.ts';

/** Runs Compose on the files of the project. @throws UsageError if it fails */
type Read = (...args: string[]) => Promise<string>;

/** Services whose profile is active lose their `profiles`. */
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
    return parse(await read(...args), { customTags: onlyPlainNumbers });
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
