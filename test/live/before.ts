/**
 * Before the live tests: removes the leftovers of killed test runs. Clusters that somebody keeps on purpose
 * stay.
 */
import type { TestProject } from 'vitest/node';
import { findLeftovers, removeClusterResources } from '../../src/drivers/docker/engine/leftovers.ts';
import { composeProject, docker, findProject, listAllResources, listOwnProjects } from './engine.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The names of the resources that existed before the first test. */
    keptRunning: string[];
  }
}

export default async function before({ provide }: TestProject): Promise<void> {
  const names = [composeProject, ...(await listOwnProjects())];
  const projects = await Promise.all(names.map((name) => findProject(name)));
  for (const leftovers of [...(await findLeftovers(docker)), ...projects]) {
    await removeClusterResources(docker, leftovers);
  }
  provide('keptRunning', await listAllResources());
}
