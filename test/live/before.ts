/**
 * Before the live tests: removes the leftovers of killed test runs. Clusters that somebody keeps on purpose
 * stay.
 */
import type { TestProject } from 'vitest/node';
import { findLeftovers, removeClusterResources } from '../../src/drivers/docker/engine/leftovers.ts';
import { docker, findProject, listAllResources } from './engine.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The names of the resources that existed before the first test. */
    keptRunning: string[];
  }
}

export default async function before({ provide }: TestProject): Promise<void> {
  for (const leftovers of [...(await findLeftovers(docker)), await findProject()]) {
    await removeClusterResources(docker, leftovers);
  }
  provide('keptRunning', await listAllResources());
}
