/** Gets images that others have built: the copy on the engine, or else from the mirror or the registry. */
import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import { withProgress } from '../../../base/text/progress.ts';
import { type EngineMessage, followEngine } from './build.ts';
import { findImage } from './definition.ts';
import { findLogin } from './registry-login.ts';
import { dockerHub, findRegistry, listMirrorNames } from './source.ts';

export interface NamedImage {
  /** Its name on the engine, which may start with the prefix of the mirror. */
  reference: string;
  details: Docker.ImageInspectInfo;
}

const unreachable = /dial tcp|proxyconnect|net\/http|deadline exceeded|\bEOF$/;
const refused = /unauthorized|authenticat|auth credentials|access denied|denied:|forbidden/i;

/** Finds an image on the engine, with or without the prefix of the mirror. Changes nothing. */
export async function findLocalCopy(docker: Docker, name: string): Promise<NamedImage | undefined> {
  for (const reference of [name, ...listMirrorNames(name)]) {
    const details = await findImage(docker, reference);
    if (details !== undefined) return { reference, details };
  }
  return undefined;
}

/**
 * Pulls an image with the user's login. A mirror replaces Docker Hub completely.
 * @throws EnvironmentError with the reason
 */
export async function pullImage(docker: Docker, name: string, say: Say): Promise<NamedImage> {
  const inMirror = listMirrorNames(name);
  const reasons = new Set<string>();
  for (const reference of inMirror.length > 0 ? inMirror : [name]) {
    const login = await findLogin(findRegistry(reference) ?? dockerHub, say);
    try {
      await withProgress(say, `pulling ${reference}`, (setAmount) =>
        download(docker, reference, setAmount, login?.authconfig),
      );
      return { reference, details: await docker.getImage(reference).inspect() };
    } catch (error) {
      reasons.add(describePullError(reference, (error as Error).message, login?.origin));
    }
  }
  throw new EnvironmentError([...reasons].join('; '));
}

async function download(
  docker: Docker,
  reference: string,
  setAmount: (amount: string) => void,
  authconfig?: object,
): Promise<void> {
  try {
    await followEngine(docker, await docker.pull(reference, { authconfig }), countDownload(setAmount));
  } catch (error) {
    if (authconfig === undefined || !refused.test((error as Error).message)) throw error;
    // Registries refuse an expired login even for a public image.
    await download(docker, reference, setAmount).catch(() => Promise.reject(error));
  }
}

/** The engine tells the size of a layer only when its download begins, so there is no total. */
export function countDownload(setAmount: (amount: string) => void): (message: EngineMessage) => void {
  const bytesByLayer = new Map<string | undefined, number>();
  return ({ id, status, progressDetail }) => {
    if (status !== 'Downloading') return;
    bytesByLayer.set(id, progressDetail?.current ?? 0);
    const bytes = bytesByLayer.values().reduce((sum, each) => sum + each);
    setAmount(`${Math.round(bytes / 1e6)} MB so far`);
  };
}

/**
 * The engine reports an unreachable registry as an HTTP error that contains the failed request.
 * @param loginOrigin where the login came from, if there was one
 */
export function describePullError(reference: string, message: string, loginOrigin?: string): string {
  const registry = findRegistry(reference);
  const reason = message.replace(/^\(HTTP code \d+\) [^-]*- /, '').trim();
  if (unreachable.test(reason)) {
    return registry ? `the engine cannot reach ${registry}: ${reason}` : 'no image registry can be reached';
  }
  const failure = `${reference} cannot be pulled: ${reason}`;
  if (!refused.test(reason)) return failure;
  const login = loginOrigin ? `the login came from ${loginOrigin}` : 'no login was found';
  return `${failure} (${login}; check the name of the image, and run "docker login ${registry ?? dockerHub}")`;
}
