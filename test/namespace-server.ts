/**
 * A server beyond this machine, as a service sees it: in a network namespace of its own, behind a veth pair.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { onTestFinished } from 'vitest';

export interface NamespaceServer {
  host: string;
  hostV6: string;
  port: number;
  /** "connected" for each connection, and each line that it has received. */
  seen: string[];
}

const port = 5432;
const server = `require('net').createServer((client) => {
  console.log('connected');
  client.on('error', () => {}).on('data', (text) => console.log(String(text).trim()));
}).listen(${port}, () => console.log('listening'))`;

const ip = (words: string): void => void execFileSync('ip', words.split(' '));

export const canCreateNamespaces = (): boolean =>
  spawnSync('unshare', ['--net', 'ip', 'link', 'add', 'type', 'veth']).status === 0;

/** @param linkName of this machine's end; by default, a name that no container engine uses */
export async function startNamespaceServer(linkName?: string): Promise<NamespaceServer> {
  // The first range is reserved for tests, and the second is private.
  const [third, fourth] = [randomInt(256), 4 * randomInt(64)];
  const address = (end: number): string => `198.18.${third}.${fourth + end}`;
  const addressV6 = (end: number): string => `fd6b:6368:${third + 1}:${fourth + 1}::${end}`;
  const name = `chaos-${third}-${fourth}`;
  const link = linkName ?? name;
  ip(`netns add ${name}`);
  onTestFinished(() => ip(`netns delete ${name}`));
  ip(`link add ${link} type veth peer name eth0 netns ${name}`);
  for (const [index, [where, device]] of [
    ['', link],
    [`-n ${name} `, 'eth0'],
  ].entries()) {
    ip(`${where}address add ${address(index + 1)}/30 dev ${device}`);
    ip(`${where}address add ${addressV6(index + 1)}/64 dev ${device} nodad`);
    ip(`${where}link set ${device} up`);
  }
  const child = spawn('ip', ['netns', 'exec', name, process.execPath, '--eval', server], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill());
  const lines = createInterface({ input: child.stdout });
  await once(lines, 'line');
  const seen: string[] = [];
  lines.on('line', (line) => seen.push(line));
  return { host: address(2), hostV6: addressV6(2), port, seen };
}
