/**
 * Builds images with the Docker engine. An image gets its name when it is complete, and a failed build leaves
 * no image behind.
 */
import { createReadStream, existsSync, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import { cacheDirectory } from '../../../base/cache.ts';
import { EnvironmentError } from '../../../base/errors.ts';
import { tryLock, withLock } from '../../../base/lock.ts';
import { filesIn, findBuiltImage, findImage, type ImageDefinition } from './definition.ts';

/**
 * Calls `build` unless the image exists. Another process that needs the same image waits.
 * @param build gets an empty folder for the parts of the image, which is removed afterwards
 * @throws EnvironmentError if the folder cannot be created
 */
export function buildOnce(
  docker: Docker,
  definition: ImageDefinition,
  build: (folder: string) => Promise<void>,
): Promise<void> {
  const name = definition.reference.replace(/^.*\//, '').replace(':', '-');
  return withLock(lockOf(name), async () => {
    if ((await findBuiltImage(docker, definition)) !== undefined) return;
    const folder = join(buildFolder(), name);
    const remove = () => rmSync(folder, { recursive: true, force: true });
    try {
      // A killed process may have left files.
      remove();
      mkdirSync(folder, { recursive: true });
    } catch (error) {
      throw new EnvironmentError(`images cannot be built in ${folder}: ${(error as Error).message}`);
    }
    try {
      await build(folder);
    } finally {
      remove();
    }
  });
}

const buildFolder = () => join(cacheDirectory(), 'building');
const lockOf = (name: string) => `image-${name}`;

/** Removes the files of builds whose process was killed. @returns how many there were */
export async function removeUnfinishedBuilds(): Promise<number> {
  if (!existsSync(buildFolder())) return 0;
  let count = 0;
  for (const name of readdirSync(buildFolder())) {
    using lock = await tryLock(lockOf(name));
    if (lock === undefined) continue;
    rmSync(join(buildFolder(), name), { recursive: true, force: true });
    count++;
  }
  return count;
}

interface BuildRequest {
  reference: string;
  /** The folder with the Dockerfile and the files that it copies. */
  context: string;
  arguments?: Record<string, string>;
  labels: Record<string, string>;
}

/**
 * Builds an image from a folder.
 * @throws EnvironmentError with the end of the build's output
 */
export async function buildImage(docker: Docker, request: BuildRequest): Promise<void> {
  const output: string[] = [];
  let layer: string | undefined;
  let id: string | undefined;
  try {
    const messages = await docker.buildImage(packFolder(request.context), {
      buildargs: request.arguments ?? {},
      labels: request.labels,
      rm: true,
      forcerm: true,
    });
    await followEngine(docker, messages, ({ stream, aux }) => {
      id = aux?.ID ?? id;
      const line = stream?.trim();
      if (!line) return;
      output.push(line);
      // Podman has a shorter arrow and shorter ids.
      layer = /^-{2,3}> ([0-9a-f]{11,})$/.exec(line)?.[1] ?? layer;
    });
    if (id === undefined) throw new Error('Docker did not report the id of the new image');
    await nameImage(docker, id, request.reference);
  } catch (error) {
    // The engine keeps an image for each completed step. Removing the last one removes them all.
    if (layer !== undefined) await removeIfUnused(docker, layer);
    throw new EnvironmentError(
      `building ${request.reference} failed: ${(error as Error).message}; ${output.slice(-5).join(' | ')}`,
    );
  }
}

/** Names an image. The image that had the name before is removed, unless it is in use. */
export async function nameImage(docker: Docker, id: string, reference: string): Promise<void> {
  const before = await findImage(docker, reference);
  const colon = reference.lastIndexOf(':');
  await docker.getImage(id).tag({ repo: reference.slice(0, colon), tag: reference.slice(colon + 1) });
  if (before !== undefined && before.Id !== id && (before.RepoTags ?? []).length <= 1) {
    await removeIfUnused(docker, before.Id);
  }
}

/** Removes an image, unless it has a name, or containers or other images use it. */
export async function removeIfUnused(docker: Docker, id: string): Promise<void> {
  const image = await findImage(docker, id);
  if (image === undefined || (image.RepoTags ?? []).length > 0) return;
  await docker
    .getImage(id)
    .remove()
    .catch(() => {});
}

/** Packs a folder as a tar archive. It is not compressed, because jars do not get smaller. */
export function packFolder(folder: string): Readable {
  const archive = pack();
  const fill = async () => {
    for (const name of filesIn(folder)) {
      const { size, mtime, mode } = statSync(join(folder, name));
      // Windows does not record which files are programs.
      const isProgram = (mode & 0o100) !== 0 || process.platform === 'win32';
      await pipeline(
        createReadStream(join(folder, name)),
        archive.entry({ name, size, mtime, mode: isProgram ? 0o755 : 0o644 }),
      );
    }
    archive.finalize();
  };
  fill().catch((error) => archive.destroy(error));
  return Readable.from(archive);
}

/** A message of the Docker engine about a build, an import or a pull. */
export interface EngineMessage {
  stream?: string;
  status?: string;
  /** The layer that `status` is about. */
  id?: string;
  progressDetail?: { current?: number };
  errorDetail?: { message?: string };
  /** The deprecated form of `errorDetail`. */
  error?: string;
  aux?: { ID?: string };
}

/**
 * Reads the messages of the engine until its work is complete.
 * @throws Error with the message of the engine if the work failed
 */
export function followEngine(
  docker: Docker,
  messages: NodeJS.ReadableStream,
  onMessage: (message: EngineMessage) => void = () => {},
): Promise<void> {
  return new Promise((resolve, reject) => {
    let failure: string | undefined;
    docker.modem.followProgress(
      messages,
      (error) => {
        const message = error?.message ?? failure;
        if (message === undefined) resolve();
        else reject(new Error(message));
      },
      (message: EngineMessage) => {
        failure = message.errorDetail?.message ?? message.error ?? failure;
        onMessage(message);
      },
    );
  });
}
