/**
 * The images that kafka-chaos builds. Each has a label with a hash of everything that it is made from, so an
 * image of an older definition is recognized and built again.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import type Docker from 'dockerode';
import { UsageError } from '../../../base/errors.ts';

export const definitionLabel = 'kafka-chaos.definition';

export interface ImageDefinition {
  /** With its tag. */
  reference: string;
  hash: string;
}

export function definitionFolder(name: string): string {
  return join(import.meta.dirname, '../../../../compose', name);
}

/** Go tests and READMEs are stored next to the code, but are not part of an image or of the npm package. */
export function isForContributors(relativePath: string): boolean {
  return /(_test\.go|README\.md)$|(^|[\\/])testdata([\\/]|$)/.test(relativePath);
}

export function hashDefinition(folder: string, ...parameters: readonly unknown[]): string {
  const hash = createHash('sha256').update(JSON.stringify(parameters));
  for (const file of filesIn(folder).filter((each) => !isForContributors(each))) {
    hash.update(`\0${file}\0`).update(readFileSync(join(folder, file)));
  }
  return hash.digest('hex').slice(0, 16);
}

/** Lists all files below a folder in alphabetical order, with relative paths as Linux writes them. */
export function filesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(folder.length + 1)
        .replaceAll(sep, '/'),
    )
    .sort();
}

/**
 * Finds an image on this machine.
 * @throws UsageError if the name of the image is invalid
 */
export async function findImage(
  docker: Docker,
  reference: string,
): Promise<Docker.ImageInspectInfo | undefined> {
  try {
    return await docker.getImage(reference).inspect();
  } catch (error) {
    const { statusCode } = error as { statusCode?: number };
    if (statusCode === 404) return undefined;
    if (statusCode === 400) throw new UsageError(`"${reference}" is not a valid image name`);
    throw error;
  }
}

export async function findBuiltImage(
  docker: Docker,
  { reference, hash }: ImageDefinition,
): Promise<Docker.ImageInspectInfo | undefined> {
  const image = await findImage(docker, reference);
  return image?.Config?.Labels?.[definitionLabel] === hash ? image : undefined;
}

/** The name of this machine's architecture in Docker and Go. */
export const localArchitecture: string = process.arch === 'x64' ? 'amd64' : process.arch;

/**
 * Images are built for the CPUs of the engine, which may run on another machine.
 * @returns the name that Docker and Go use, such as amd64 or arm64
 */
export async function readArchitecture(docker: Docker): Promise<string> {
  return (await docker.version()).Arch;
}

export async function readDebianArchitecture(docker: Docker): Promise<string> {
  const architecture = await readArchitecture(docker);
  return architecture === 'ppc64le' ? 'ppc64el' : architecture;
}
