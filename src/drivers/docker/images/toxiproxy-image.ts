/**
 * Provides the image with the Go programs of compose/fault-tools: Toxiproxy with the toxics for Kafka
 * requests, `host`, `relay` and `slow-disk`. Unless the user's mirror has it, the programs are compiled by
 * the Go of this machine, or in the official Go image.
 */

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import { findProgram } from '../../../base/run-command.ts';
import type { Say } from '../../../base/say.ts';
import { ensurePrograms } from '../engine/install.ts';
import { readArchitecture } from './architecture.ts';
import { buildImage, buildOnce, nameImage } from './build.ts';
import { compileInImage, compileLocally } from './compile-go.ts';
import {
  definitionFolder,
  definitionLabel,
  findBuiltImage,
  hashDefinition,
  type ImageDefinition,
} from './definition.ts';
import { listMirrorNames } from './names.ts';
import { findLocalCopy, pullImage } from './pull.ts';
import { readImageSources, tryInTurn } from './source.ts';

/**
 * As in compose/fault-tools/toxiproxy/go.mod. Not the newest: 2.11.0 has the same toxics, but needs a newer
 * Go than Debian 12 has.
 */
const version = '2.5.0';

/** The last release of the Go version in the go.mod files. */
export const goImage = 'golang:1.19.13';

export const toxiproxyReference = `kafka-chaos/toxiproxy:${version}`;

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
  await buildOnce(docker, defineToxiproxyImage(), async (folder) => {
    if (!(await takeFromMirror(docker, say))) await buildToxiproxyImage(docker, folder, say);
  });
  return toxiproxyReference;
}

/**
 * No public registry has the image, but a team can push it to its mirror.
 * @returns whether the engine has the image now
 */
async function takeFromMirror(docker: Docker, say: Say): Promise<boolean> {
  const [reference] = listMirrorNames(toxiproxyReference);
  if (reference === undefined) return false;
  const { hash } = defineToxiproxyImage();
  const copy = await findBuiltImage(docker, { reference, hash });
  if (copy === undefined && !readImageSources().includes('pull')) return false;
  try {
    const details = copy ?? (await pullImage(docker, reference, say)).details;
    const architecture = await readArchitecture(docker);
    if (details.Config?.Labels?.[definitionLabel] !== hash) {
      say(`${reference} is not used, because another version of kafka-chaos built it`);
    } else if (details.Architecture !== architecture) {
      say(`${reference} is not used, because it is for ${details.Architecture}, not for ${architecture}`);
    } else {
      await nameImage(docker, details.Id, toxiproxyReference);
      return true;
    }
  } catch (error) {
    if (!(error instanceof EnvironmentError)) throw error;
    say(`${error.message}; kafka-chaos builds the image instead`);
  }
  return false;
}

async function buildToxiproxyImage(docker: Docker, folder: string, say: Say): Promise<void> {
  const { reference, hash } = defineToxiproxyImage();
  const announcement = `building ${reference} (first time only, takes a minute or two)`;
  const build = async () => {
    await ensurePrograms([{ program: 'go', package: 'golang-go' }], 'to build images', say);
    say(announcement);
    await compileLocally(docker, folder);
  };
  const pull = async () => {
    const go = (await findLocalCopy(docker, goImage)) ?? (await pullImage(docker, goImage, say));
    say(announcement);
    await compileInImage(docker, go.reference, folder);
  };
  // Without Go on this machine, the image of Go is tried first, because `build` installs packages.
  await tryInTurn('Toxiproxy', findProgram('go') === undefined ? { pull, build } : { build, pull });
  copyFileSync(join(definitionFolder('fault-tools'), 'Dockerfile'), join(folder, 'Dockerfile'));
  await buildImage(docker, { reference, context: folder, labels: { [definitionLabel]: hash } });
}
