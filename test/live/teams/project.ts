/** Runs the installed program in a copy of a team. Output and results stay in results/teams/TEAM/STEP. */
import { spawn } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import type { ClusterStatus } from '../../../src/entry/library/background.ts';
import { listResources, userDockerHost } from '../engine.ts';
import { follow, type Running } from '../follow.ts';
import { copyTeam, linkLibrdkafka, teamResults } from './copy-team.ts';

export interface Project {
  folder: string;
  /** The path of kafka-chaos.yaml. */
  file: string;
  /** The folder for `--out`. */
  out: string;
  start(...args: string[]): Running;
}

export async function openProject(team: string, step: string): Promise<Project> {
  const folder = await copyTeam(team);
  const file = join(folder, 'kafka-chaos.yaml');
  if (parse(readFileSync(file, 'utf8')).client === 'librdkafka') await linkLibrdkafka(folder);
  const kept = join(teamResults, team, step);
  rmSync(kept, { recursive: true, force: true });
  mkdirSync(kept, { recursive: true });
  const log = (text: string) => appendFileSync(join(kept, 'output.log'), text);

  function start(...args: string[]): Running {
    log(`$ kafka-chaos ${args.join(' ')}\n`);
    const child = spawn(process.execPath, [inject('installedProgram'), ...args], {
      cwd: folder,
      env: { ...process.env, DOCKER_HOST: userDockerHost },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    for (const stream of [child.stdout, child.stderr]) stream.on('data', log);
    child.on('close', (status) => log(`[exit status ${status}]\n`));
    return follow(child);
  }

  return { folder, file, out: join(kept, 'results'), start };
}

/** For `beforeEach`. The callbacks run in reverse order, so this one follows the clean-up of the test. */
export function expectNoLeftovers(): void {
  onTestFinished(async () => expect(await listResources()).toEqual([]));
}

/** Ends the command if the test ends first. @returns its standard output */
export async function expectStatus(command: Running, expected: number): Promise<string> {
  onTestFinished(async () => {
    command.process.kill();
    await command.ended;
  });
  const { status, stdout, stderr } = await command.ended;
  expect(status, stderr + stdout).toBe(expected);
  return stdout;
}

/** Starts a cluster with the team's setup, which stands in for production until the test ends. */
export async function startProduction({ start }: Project): Promise<ClusterStatus> {
  const status: ClusterStatus = JSON.parse(await expectStatus(start('up', '--json'), 0));
  onTestFinished(async () => {
    expect(await start('down', status.cluster).ended).toMatchObject({ status: 0 });
  });
  return status;
}
