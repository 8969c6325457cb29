/**
 * A Kubernetes that is already running, such as kind. It needs three nodes that accept pods, and NodePorts
 * that this machine can reach.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runAfterThisProcess } from '../../../../src/base/launch.ts';
import { runCommand } from '../../../../src/base/run-command.ts';
import { buildImages } from './build-images.ts';
import type { Kubernetes } from './kubernetes.ts';

/** The tests drain nodes, so they never use a context only because it is the current one. */
export const contextVariable = 'KAFKA_CHAOS_TEST_CONTEXT';

export async function useExistingKubernetes(context: string): Promise<Kubernetes> {
  // A copy with only this context, so that no test can reach another one.
  const config = await runCommand('kubectl', [
    'config',
    'view',
    '--minify',
    '--flatten',
    `--context=${context}`,
  ]);
  const images = await buildImages();
  const kindName = /^kind-(.+)$/.exec(context)?.[1];
  if (kindName === undefined)
    console.log(`all nodes of ${context} must have these images: ${images.join(', ')}`);
  else await runCommand('kind', ['load', 'docker-image', `--name=${kindName}`, ...images]);

  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-test-'));
  const cleanUp = runAfterThisProcess('rm', '-rf', folder);
  const KUBECONFIG = join(folder, 'kubeconfig');
  writeFileSync(KUBECONFIG, config);
  return {
    prefix: [],
    env: { KUBECONFIG },
    async [Symbol.asyncDispose]() {
      using _ = cleanUp;
      rmSync(folder, { recursive: true });
    },
  };
}
