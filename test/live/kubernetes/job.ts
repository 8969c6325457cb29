/**
 * Runs the Jobs of compose/kubernetes as a user does: edits a copy of the manifest, and passes it to
 * run-job.sh.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { packageFolder } from '../../../src/base/installation.ts';
import { waitUntil } from '../../../src/base/promises.ts';
import { jobImage } from './images.ts';
import type { Namespace } from './namespace.ts';
import { createUser, type User } from './user.ts';

const shipped = join(packageFolder, 'compose/kubernetes');

/**
 * Call it in a test. The manifests fit the StatefulSet of `deployKafka` as they are.
 * @param changes replaces texts of the manifest: `{ 'run kill-leader': 'run pod-deleted --client kafkajs' }`
 */
export function startJob(
  namespace: Namespace,
  kind: 'run' | 'watch',
  changes: Record<string, string> = {},
  image = process.env.KAFKA_CHAOS_TEST_JOB_IMAGE || jobImage,
) {
  const user = createUser();
  let manifest = readFileSync(join(shipped, `${kind}.yaml`), 'utf8');
  for (const [before, after] of Object.entries({ 'registry.example/kafka-chaos:1': image, ...changes })) {
    expect(manifest).toContain(before);
    manifest = manifest.replace(before, () => after);
  }
  return {
    name: `kafka-chaos-${kind}`,
    manifest: join(user.folder, 'job.yaml'),
    ...startJobScript(user, namespace, join(shipped, 'run-job.sh'), user.write('job.yaml', manifest)),
  };
}

/** The paths are relative to the user's folder. */
export function startJobScript(user: User, namespace: Namespace, script: string, manifest: string) {
  const args = [manifest, '--yes', '--namespace', namespace.name];
  // A process group of its own, like a command in a terminal.
  const child = spawn(script, args, { cwd: user.folder, env: user.env, detached: true });
  const signal = (name: NodeJS.Signals) => void (child.exitCode ?? process.kill(-child.pid!, name));
  onTestFinished(() => signal('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  // The terminal output is wrapped.
  const readText = () => output.replaceAll(/\s+/g, ' ');
  return {
    pressCtrlC: () => signal('SIGINT'),
    ended: once(child, 'close').then(([status]) => {
      console.log(`$ run-job.sh ${manifest}\n${output}exit status ${status}`);
      const [results] = globSync(join(user.folder, 'results/*'));
      return { status: status as number | null, text: readText(), results };
    }),
    async says(pattern: RegExp) {
      await waitUntil(async () => pattern.test(readText()) || child.exitCode !== null, { atMostMs: 180_000 });
      expect(readText()).toMatch(pattern);
    },
    /** The first run in the results that were fetched. */
    readRun: () => user.readRun('results'),
    findLeaks: user.findLeaks,
  };
}
