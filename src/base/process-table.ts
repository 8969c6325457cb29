/** The processes of this machine: from /proc, because many images have no `ps`, and from `ps` on macOS. */
import { globSync } from 'node:fs';
import { type Launched, runSync, sendSignal } from './launch.ts';
import { readIfExists } from './read-files.ts';

interface ProcessEntry {
  pid: number;
  parent: number;
  group: number;
  /** The name of the program, which the system may have shortened. */
  name: string;
  /** A zombie has ended, but its parent has not asked for its exit status yet. */
  isZombie: boolean;
  /** In a format of the system. */
  startedAt: string;
}

export const hasProcFolder = (): boolean => readIfExists('/proc/self/stat') !== undefined;

/** @returns undefined if the process does not exist, or if the system does not show it to this user */
export function findProcess(pid: number): ProcessEntry | undefined {
  return hasProcFolder() ? readStat(pid) : runPs('-p', String(pid))[0];
}

export function listProcesses(): ProcessEntry[] {
  return hasProcFolder()
    ? globSync('[0-9]*', { cwd: '/proc' }).flatMap((pid) => readStat(Number(pid)) ?? [])
    : runPs('-A');
}

/** A process and its descendants. */
export function listTree(root: number): number[] {
  const children = Map.groupBy(listProcesses(), ({ parent }) => parent);
  const list = (pid: number): number[] => [pid, ...(children.get(pid) ?? []).flatMap(({ pid }) => list(pid))];
  return list(root);
}

/** Signals a program that has no process group, and its descendants. @returns those that got the signal */
export function signalTree(program: Launched, name: NodeJS.Signals): number[] {
  const { pid, exitCode, signalCode } = program.child;
  if (pid === undefined || (exitCode ?? signalCode) !== null) return [];
  return listTree(pid).filter((each) => sendSignal(each, name));
}

function readStat(pid: number): ProcessEntry | undefined {
  const stat = readIfExists(`/proc/${pid}/stat`);
  if (stat === undefined) return undefined;
  // Field 2 is the name in parentheses, which may contain spaces.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [state, parent, group, startedAt] = [3, 4, 5, 22].map((field) => fields[field - 3]);
  const name = stat.slice(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
  return {
    pid,
    name,
    parent: Number(parent),
    group: Number(group),
    isZombie: state === 'Z',
    startedAt: startedAt!,
  };
}

function runPs(...selection: string[]): ProcessEntry[] {
  // One option for each column, because BSD's `ps` takes everything after "=" as the heading.
  const columns = ['pid', 'ppid', 'pgid', 'state', 'lstart', 'ucomm'].flatMap((name) => ['-o', `${name}=`]);
  // Two processes may have different time zones and languages, and a narrow terminal would cut the lines.
  const env = { ...process.env, TZ: 'UTC', LC_ALL: 'C', COLUMNS: '200' };
  const { stdout } = runSync(['ps', ...selection, ...columns], env);
  const lines = (stdout ?? '').matchAll(/^ *(\d+) +(\d+) +(\d+) +(\S+) +(.*? \d{4}) +(.*)/gm);
  return Array.from(lines, ([, pid, parent, group, state, startedAt, name]) => ({
    pid: Number(pid),
    name: name!.trim(),
    parent: Number(parent),
    group: Number(group),
    isZombie: state!.startsWith('Z'),
    startedAt: startedAt!,
  }));
}
