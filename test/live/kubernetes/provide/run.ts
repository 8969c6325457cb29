/**
 * Runs a command with a Kubernetes that has the images of the tests: `node
 * test/live/kubernetes/provide/run.ts COMMAND…`. The command gets kubectl and KUBECONFIG, and can reach
 * NodePorts. `kafka-chaos setup` must have run. If the command calls this program again, as `test:release`
 * does for each file, they share the Kubernetes.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { EnvironmentError, exitStatus } from '../../../../src/base/errors.ts';
import { provideFakeTime } from '../../shift-clock.ts';
import { contextVariable, useExistingKubernetes } from './existing-kubernetes.ts';
import type { Kubernetes } from './kubernetes.ts';
import { startLocalKubernetes } from './local/local-kubernetes.ts';

const providedVariable = 'KAFKA_CHAOS_TEST_HAS_KUBERNETES';

async function provideKubernetes(): Promise<Kubernetes> {
  // The tests run in a network namespace from which no package can be downloaded.
  await provideFakeTime();
  const context = process.env[contextVariable];
  return context ? useExistingKubernetes(context) : startLocalKubernetes();
}

try {
  await using kubernetes = process.env[providedVariable] ? undefined : await provideKubernetes();
  const [program, ...args] = [...(kubernetes?.prefix ?? []), ...process.argv.slice(2)];
  const env = { ...process.env, ...kubernetes?.env, [providedVariable]: 'true' };
  const child = spawn(program!, args, { env, stdio: 'inherit' });
  const [status] = await once(child, 'exit');
  process.exitCode = status ?? 1;
} catch (error) {
  if (!(error instanceof EnvironmentError)) throw error;
  console.error(error.message);
  process.exitCode = exitStatus.inconclusive;
}
