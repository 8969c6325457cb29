/** A real Kubernetes with three nodes, from packages, for machines that reach no container registry. */
import { globSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { EnvironmentError } from '../../../../../src/base/errors.ts';
import { runAfterThisProcess } from '../../../../../src/base/launch.ts';
import { tryLock } from '../../../../../src/base/lock.ts';
import { allSettledOrThrow } from '../../../../../src/base/promises.ts';
import { lastLines, runCommand } from '../../../../../src/base/run-command.ts';
import { buildImages } from '../build-images.ts';
import { contextVariable } from '../existing-kubernetes.ts';
import type { Kubernetes } from '../kubernetes.ts';
import { hasCgroupsV1 } from './cgroups.ts';
import { startControlPlane } from './control-plane.ts';
import { createCredentials } from './credentials.ts';
import { installKubernetes } from './install.ts';
import { inState, kubeconfig, nodeNumbers } from './layout.ts';
import { type Machine, startMachine } from './machine.ts';
import { connectMachines } from './network.ts';
import { startNode } from './node.ts';
import { lockName, removeRemains } from './remove-remains.ts';

/** Returns when all nodes are ready. */
export async function startLocalKubernetes(): Promise<Kubernetes> {
  if (process.getuid?.() !== 0 || !hasCgroupsV1()) {
    throw new EnvironmentError(
      `the tests can set up Kubernetes only as root, on Linux with cgroups v1; create a kind cluster from test/live/kubernetes/provide/kind.yaml, and set ${contextVariable}=kind-kafka-chaos`,
    );
  }
  await using stack = new AsyncDisposableStack();
  if (stack.use(await tryLock(lockName)) === undefined)
    throw new EnvironmentError('another run is using the local Kubernetes; try again when it has ended');
  await removeRemains();
  // For Ctrl-C and kill -9.
  stack.use(runAfterThisProcess(process.execPath, join(import.meta.dirname, 'remove-remains.ts')));
  stack.defer(removeRemains);

  const TMPDIR = inState('tmp');
  mkdirSync(TMPDIR, { recursive: true });
  const supplies = { plugins: await installKubernetes(), imageArchive: inState('images.tar') };
  await runCommand('docker', ['save', `--output=${supplies.imageArchive}`, ...(await buildImages())]);
  await createCredentials();

  console.log(`starting Kubernetes; its logs are in ${inState('node*')} until the tests end`);
  const machines: Machine[] = [];
  for (const number of nodeNumbers) machines.push(stack.use(await startMachine(number)));
  await connectMachines(machines);
  try {
    await startControlPlane(machines[0]!);
    await allSettledOrThrow(machines.map((machine) => startNode(machine, supplies)));
  } catch (error) {
    for (const log of globSync(inState('node*/*.log')))
      console.error(log, lastLines(readFileSync(log, 'utf8')));
    throw error;
  }

  const owned = stack.move();
  return {
    prefix: ['nsenter', '--target', machines[0]!.pid, '--net'],
    // The volumes of pods are temporary files too.
    env: { KUBECONFIG: kubeconfig, TMPDIR },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
