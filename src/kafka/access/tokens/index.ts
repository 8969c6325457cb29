/**
 * Chooses the source of tokens that a `client.properties` file asks for. Each source has a file in this
 * folder.
 */
import type { Say } from '../../../base/say.ts';
import type { TokenLogin } from '../../../model/cluster/token-login.ts';
import { type JaasOptions, readJaasOptions } from '../jaas.ts';
import type { PropertiesFile } from '../properties-file.ts';
import { commandSetting, commandSource } from './command.ts';
import { mskIamSource } from './msk-iam.ts';
import { readExtensions, readOauthSource } from './oauth-settings.ts';
import { renewTokens } from './renewal.ts';
import type { TokenSource } from './token.ts';

export const tokenMechanisms = ['OAUTHBEARER', 'AWS_MSK_IAM'] as const;
export type TokenMechanism = (typeof tokenMechanisms)[number];

interface Surroundings {
  /** Of the file. */
  folder: string;
  /** The addresses of brokers. */
  servers: readonly string[];
  say: Say;
}

/**
 * Gets no token yet.
 * @throws UsageError if the settings are incomplete or not supported
 */
export async function readTokenLogin(
  settings: PropertiesFile,
  mechanism: TokenMechanism,
  surroundings: Surroundings,
): Promise<TokenLogin> {
  const jaas = readJaasOptions(settings.getAsJava('sasl.jaas.config') ?? '');
  const source = await chooseSource(settings, jaas, mechanism, surroundings);
  const clientSettings = {
    // A Java application has the classes that the file names, such as those of Strimzi or AWS.
    java: { ...copySaslSettings(settings), 'sasl.mechanism': mechanism, ...source.settings?.java },
    librdkafka: { 'sasl.mechanism': 'OAUTHBEARER', ...source.settings?.librdkafka },
  };
  return {
    ...renewTokens(source),
    extensions: readExtensions(settings, jaas),
    getClientSettings: (client) => clientSettings[client],
  };
}

async function chooseSource(
  settings: PropertiesFile,
  jaas: JaasOptions,
  mechanism: TokenMechanism,
  { folder, servers, say }: Surroundings,
): Promise<TokenSource> {
  const command = settings.get(commandSetting);
  if (command) return commandSource(command, folder);
  const handler = settings.get('sasl.login.callback.handler.class');
  if (mechanism === 'AWS_MSK_IAM' || handler?.startsWith('software.amazon.msk.'))
    return mskIamSource(jaas, servers);
  return await readOauthSource(settings, jaas, say);
}

function copySaslSettings({ names, getAsJava }: PropertiesFile): Record<string, string> {
  const saslNames = names
    .map((name) => name.replace(/^(producer|consumer)\./, ''))
    .filter((name) => name.startsWith('sasl.') && name !== commandSetting);
  return Object.fromEntries(saslNames.map((name) => [name, getAsJava(name)!]));
}
