import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import { connectEngine } from '../engine/engine.ts';
import { ensurePrograms, type Need } from '../engine/install.ts';
import { findLocalCopy, pullImage } from './pull.ts';
import { imageSourceVariable, readImageSources } from './source.ts';

export interface ToolImage {
  docker: Docker;
  reference: string;
}

/**
 * The image comes first, because an installation changes the machine.
 * @returns undefined if the image cannot be had, but the programs are installed now
 * @throws EnvironmentError with the reasons why neither is possible
 */
export async function pullOrInstall(
  name: string,
  needs: readonly Need[],
  say: Say,
): Promise<ToolImage | undefined> {
  try {
    const docker = await connectEngine({ install: false, say });
    const copy = await findLocalCopy(docker, name);
    if (copy === undefined && !readImageSources().includes('pull'))
      throw new EnvironmentError(`${imageSourceVariable} does not allow pulling it`);
    return { docker, reference: (copy ?? (await pullImage(docker, name, say))).reference };
  } catch (error) {
    if (!(error instanceof EnvironmentError)) throw error;
    await ensurePrograms(
      needs,
      `the image ${name} is not available (${error.message}); to work without it`,
      say,
    );
    return undefined;
  }
}
