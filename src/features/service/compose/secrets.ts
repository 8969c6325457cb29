/** Remembers the secrets of a Compose project, so that they are masked in messages, results and logs. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { formatCommand } from '../../../base/format-command.ts';
import {
  rememberNamedSecrets,
  rememberSecret,
  rememberSecretsIn,
} from '../../../base/secrets/known-secrets.ts';
import { type ComposeModel, unescapeAll } from './model.ts';

type Variables = Record<string, string | undefined>;

/** Each line of each log is searched for each line of a secret. A larger file is a bundle or an archive. */
const maxFileBytes = 100_000;
const configFile = /\.(env|properties|ya?ml|json|toml|ini|conf|cfg|pem|key)$/;

/** @returns the variables that Compose has in the folder */
export function rememberEnvFiles(folder: string): Variables {
  const paths = ['.env', join(folder, '.env'), process.env.COMPOSE_ENV_FILES?.split(',') ?? []];
  const all = paths.flat().map((path) => parseEnv(readSmallFile(path)));
  for (const variables of all) rememberVariables(variables);
  return Object.assign({}, ...all.slice(1), process.env);
}

export function rememberProjectSecrets(escaped: ComposeModel, variables: Variables): void {
  const { services, secrets, configs }: ComposeModel = unescapeAll(escaped);
  for (const { environment, build, entrypoint, command, healthcheck, volumes = [] } of Object.values(
    services,
  )) {
    const named = Object.entries({ ...build?.args, ...environment });
    // In development, a password is often the name of its service, which has to remain readable.
    rememberVariables(Object.fromEntries(named.filter(([, value]) => !(value! in services))));
    for (const words of [entrypoint ?? [], command ?? [], healthcheck?.test ?? []])
      for (const text of [formatCommand(words), ...words]) rememberSecretsIn(text);
    for (const { type, source = '' } of volumes)
      if (type === 'bind' && configFile.test(source)) rememberSecretsIn(readSmallFile(source));
  }
  const readAll = (sources: ComposeModel['secrets'] = {}): string[] =>
    Object.values(sources).map(({ file, environment = '', content }) =>
      file === undefined ? (content ?? variables[environment] ?? '') : readSmallFile(file),
    );
  for (const text of readAll(secrets)) rememberSecret(text);
  for (const text of [...readAll(secrets), ...readAll(configs)]) rememberSecretsIn(text);
}

const topicVariable = /topics?_(auth|token)$/i;

function rememberVariables(variables: Record<string, string | null | undefined>): void {
  for (const [name, value] of Object.entries(variables)) {
    if (!value || topicVariable.test(name)) continue;
    rememberNamedSecrets({ [name]: value });
    // NEO4J_AUTH and BASIC_AUTH have the user before the password.
    if (/_auth$/i.test(name)) rememberSecret(/^\w+[:/]([^/].*)/.exec(value)?.[1] ?? '');
  }
}

/** Empty if it cannot be read: Compose reports a file that it needs. */
export function readSmallFile(path: string): string {
  try {
    const stats = statSync(path);
    return stats.isFile() && stats.size <= maxFileBytes ? readFileSync(path, 'utf8').trim() : '';
  } catch {
    return '';
  }
}
