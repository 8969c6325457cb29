/**
 * Provides the image with the Go programs of compose/fault-tools: Toxiproxy with the toxics for Kafka
 * requests, `host`, `relay` and `slow-disk`. The package has them compiled. A clone takes the image from the
 * user's mirror, or compiles them.
 */

import { chmodSync, copyFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import { isInstalled, packageFolder } from '../../../base/installation.ts';
import type { Say } from '../../../base/say.ts';
import { withProgress } from '../../../base/text/progress.ts';
import { buildImage, buildOnce, nameImage } from './build.ts';
import { compileInImage, compileLocally, goPrograms } from './compile-go.ts';
import {
  definitionFolder,
  definitionLabel,
  findBuiltImage,
  hashDefinition,
  type ImageDefinition,
  localArchitecture,
  readArchitecture,
} from './definition.ts';
import { findGo, findOrInstallGo, goImage } from './go.ts';
import { findLocalCopy, pullImage } from './pull.ts';
import { listMirrorNames, readImageSources, tryInTurn } from './source.ts';

/** Users' scripts name it, so the tag has only the major version of Toxiproxy. */
export const toxiproxyReference = 'kafka-chaos/toxiproxy:2';

const compiling = 'compiling the helper programs';

function defineToxiproxyImage(): ImageDefinition {
  return {
    reference: toxiproxyReference,
    hash: hashDefinition(definitionFolder('fault-tools')),
  };
}

/** Whether the image exists and is up to date. Changes nothing. */
export async function hasToxiproxyImage(docker: Docker): Promise<boolean> {
  return (await findBuiltImage(docker, defineToxiproxyImage())) !== undefined;
}

/**
 * Pulls or builds the image, unless it exists.
 * @returns its name
 * @throws EnvironmentError with the reasons if it cannot be built
 */
export async function findToxiproxyImage(docker: Docker, { say }: { say: Say }): Promise<string> {
  if (await hasToxiproxyImage(docker)) return toxiproxyReference;
  const { reference, hash } = defineToxiproxyImage();
  await buildOnce(docker, { reference, hash }, async (folder) => {
    const packed = findPackedPrograms(await readArchitecture(docker));
    const copy = await findCopy(docker, { canPull: packed === undefined, say });
    if (copy === undefined) {
      if (packed === undefined) await compilePrograms(docker, folder, say);
      else copyPrograms(packed, folder);
      copyFileSync(join(definitionFolder('fault-tools'), 'Dockerfile'), join(folder, 'Dockerfile'));
      await buildImage(docker, { reference, context: folder, labels: { [definitionLabel]: hash } });
    } else {
      await nameImage(docker, copy, reference);
    }
  });
  return reference;
}

/** Begins the longest step of the first run, for an engine that is being installed on this machine. */
export async function compileInAdvance(): Promise<void> {
  const go = findPackedPrograms(localArchitecture) === undefined ? await findGo() : undefined;
  // If it fails, it fails again when the image is built, and is reported there.
  if (go !== undefined) await compileLocally(go, localArchitecture).catch(() => {});
}

/** @returns the folder into which build.ts has compiled them */
function findPackedPrograms(architecture: string): string | undefined {
  const folder = join(packageFolder, 'dist/helpers', architecture);
  // In a clone, the sources may have changed since the last build.
  return isInstalled && existsSync(folder) ? folder : undefined;
}

function copyPrograms(from: string, to: string): void {
  for (const program of goPrograms) {
    copyFileSync(join(from, program), join(to, program));
    // Some package managers do not keep this permission.
    chmodSync(join(to, program), 0o755);
  }
}

/**
 * Looks for the image under its other names. No public registry has it, but a team can push it to its mirror.
 * @returns its id
 */
async function findCopy(
  docker: Docker,
  { canPull, say }: { canPull: boolean; say: Say },
): Promise<string | undefined> {
  const { hash } = defineToxiproxyImage();
  const architecture = await readArchitecture(docker);
  const inMirror = listMirrorNames(toxiproxyReference);
  for (const reference of inMirror) {
    const copy = await findBuiltImage(docker, { reference, hash });
    if (copy?.Architecture === architecture) return copy.Id;
  }
  if (!canPull || !readImageSources().includes('pull')) return undefined;
  const reasons: string[] = [];
  for (const reference of inMirror) {
    try {
      const { details } = await pullImage(docker, reference, say);
      if (details.Config?.Labels?.[definitionLabel] !== hash) {
        reasons.unshift(`${reference} is not used, because another version of kafka-chaos built it`);
      } else if (details.Architecture !== architecture) {
        reasons.unshift(`${reference} is for ${details.Architecture}, not for ${architecture}`);
      } else {
        return details.Id;
      }
    } catch (error) {
      if (!(error instanceof EnvironmentError)) throw error;
      reasons.push(error.message);
    }
  }
  if (reasons.length > 0) say(`${reasons[0]}; kafka-chaos builds the image instead`);
  return undefined;
}

async function compilePrograms(docker: Docker, folder: string, say: Say): Promise<void> {
  const build = async (): Promise<void> => {
    const [go, architecture] = [await findOrInstallGo(say), await readArchitecture(docker)];
    await withProgress(say, compiling, () => compileLocally(go, architecture, folder));
  };
  const pull = async (): Promise<void> => {
    const { reference } = (await findLocalCopy(docker, goImage)) ?? (await pullImage(docker, goImage, say));
    await withProgress(say, compiling, () => compileInImage(docker, reference, folder));
  };
  // Without a recent Go, the image of Go is tried first, because `build` may install packages.
  const hasGo = readImageSources().includes('build') && (await findGo()) !== undefined;
  await tryInTurn('Toxiproxy', hasGo ? { build, pull } : { pull, build });
}
