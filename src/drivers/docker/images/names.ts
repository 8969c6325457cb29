import { UsageError } from '../../../base/errors.ts';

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
