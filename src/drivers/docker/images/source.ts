/** Where images may come from, and their names in the user's mirror. */
import { EnvironmentError, UsageError } from '../../../base/errors.ts';

/**
 * `local`: images on this machine; `pull`: official images; `build`: images that are built here from
 * packages.
 */
const imageSources = ['local', 'pull', 'build'] as const;
export type ImageSource = (typeof imageSources)[number];

export const imageSourceVariable = 'KAFKA_CHAOS_IMAGES';

/**
 * Returns the sources that the environment allows: all, or one.
 * @throws UsageError for an unknown source
 */
export function readImageSources(): readonly ImageSource[] {
  const value = process.env[imageSourceVariable];
  if (!value) return imageSources;
  const source = imageSources.find((each) => each === value);
  if (source === undefined) {
    throw new UsageError(
      `${imageSourceVariable} is "${value}", but must be one of ${imageSources.join(', ')}`,
    );
  }
  return [source];
}

/**
 * Makes the attempts to get an image that the environment allows, in the given order, until one succeeds.
 * @throws EnvironmentError with the reasons of all attempts
 */
export async function tryInTurn<T>(
  image: string,
  bySource: Record<'pull' | 'build', () => Promise<T>>,
): Promise<T> {
  const sources = readImageSources();
  const attempts = Object.entries(bySource).filter(([source]) => sources.includes(source as ImageSource));
  const reasons = new Set<string>();
  for (const [, attempt] of attempts) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof EnvironmentError)) throw error;
      reasons.add(error.message);
    }
  }
  if (attempts.length === 0) reasons.add('not found on this machine');
  if (sources.length === 1) reasons.add(`${imageSourceVariable}=${sources[0]} does not allow other sources`);
  throw new EnvironmentError(`could not get an image for ${image}: ${[...reasons].join('; ')}`);
}

export const dockerHub = 'docker.io';

/** The first one that is set counts, even if it is empty. */
const prefixVariables = ['KAFKA_CHAOS_IMAGE_PREFIX', 'TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX'];

/** Returns the host and port at the start of an image's name, if it has any. */
export function findRegistry(reference: string): string | undefined {
  return /^([^/]*[.:][^/]*|localhost)\//.exec(reference)?.[1];
}

/**
 * Returns the names that an image may have in the user's mirror. There are none without a mirror, or if the
 * image names its own registry.
 * @throws UsageError for an invalid prefix
 */
export function listMirrorNames(reference: string): string[] {
  const variable = prefixVariables.find((name) => process.env[name] !== undefined);
  const prefix = variable && process.env[variable]!.replace(/\/$/, '');
  if (!prefix || findRegistry(reference) !== undefined) return [];
  if (/\/\/|[@\s]/.test(prefix)) {
    throw new UsageError(
      `${variable} must be the start of an image name, such as registry.example.com/hub, without https:// or a login`,
    );
  }
  // Docker Hub keeps images such as golang in the folder "library". Only some mirrors add it by themselves.
  const paths = reference.includes('/') ? [reference] : [reference, `library/${reference}`];
  return paths.map((path) => `${prefix}/${path}`);
}
