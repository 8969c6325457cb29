/** Copies of the example shop, and the programs that run in them. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { describeServiceFault } from '../../../src/features/service/describe-fault.ts';
import { createFolder, readFolder } from '../../jobs/init/folder.ts';
import { userDockerHost } from '../engine.ts';
import { addToPath, findCompose } from '../find-compose.ts';
import { follow, type Running } from '../follow.ts';

/** Replaces a text in a file of the shop. */
export type Edit = [file: string, before: string, after: string];

export interface Shop {
  chaos(...args: string[]): Running;
  /** @returns the standard output */
  compose(...args: string[]): Promise<string>;
}

const root = join(import.meta.dirname, '../../..');

export const copyShop = (...edits: Edit[]): Promise<Shop> => copyExample('compose-shop', ...edits);

export async function copyExample(name: string, ...edits: Edit[]): Promise<Shop> {
  const source = join(root, 'docs/examples', name);
  const found = await findCompose();
  if ('missing' in found) throw new Error(found.missing);
  const files = readFolder(source);
  for (const [file, before, after] of edits) {
    files[file] ??= '';
    expect(files[file]).toContain(before);
    files[file] = files[file]!.replace(before, after);
  }
  const cwd = createFolder(files);
  const PATH = addToPath(found.command);
  const wrapper = process.env.KAFKA_CHAOS_IMAGES === 'build' ? join(source, 'without-registry.sh') : 'env';
  const env = { ...process.env, PATH, DOCKER_HOST: userDockerHost, COMPOSE_PROJECT_NAME: 'original-shop' };
  const start = (...command: string[]): Running =>
    follow(spawn(wrapper, command, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] }));
  return {
    chaos(...args) {
      const running = start(process.execPath, join(root, 'src/cli.ts'), ...args);
      onTestFinished(async () => {
        running.process.kill();
        await running.ended;
      });
      return running;
    },
    compose: (...args) => expectExit(start(...found.command, ...args), 0),
  };
}

/** @returns the line of the progress that says that this fault has hit the store */
export const announceFault = (kind: 'stop-store' | 'hold-output'): string =>
  describeServiceFault({ kind, nodes: [], links: [], evidence: { of: 'store' } })!;

/** @returns the standard output, on one line */
export async function expectExit({ ended }: Running, expected: number): Promise<string> {
  const { status, stdout, stderr } = await ended;
  expect(status, stderr + stdout).toBe(expected);
  return stdout.replaceAll(/\s+/g, ' ').trim();
}
