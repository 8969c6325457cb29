/**
 * Slow disks. The program in compose/fault-tools/slow-disk starts the process of a node, with a file system
 * over its data directory that can delay writes and flushes. Only a file system can do that on every engine:
 * limits of cgroups do not slow down buffered writes.
 */
import { posix } from 'node:path';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../base/errors.ts';
import { type DiskDelay, diskOperations, type SlowDisks } from '../../model/cluster/abilities/storage.ts';
import type { Switches } from '../../model/cluster/abilities/switches.ts';
import type { Node } from '../../model/cluster/topology.ts';
import { configurationDirectory, dataDirectory } from './configuration.ts';
import type { FindContainer } from './container-control.ts';
import { executeIn } from './execute.ts';
import type { Host } from './hosts.ts';
import { type ContainerFile, readArchive, tarOf } from './tar.ts';

export const slowDiskProgram = '/slow-disk';
const rulesFile = `${configurationDirectory}/slow-disk`;

export const mountPermissions: Docker.HostConfig = {
  CapAdd: ['SYS_ADMIN'],
  Devices: [{ PathOnHost: '/dev/fuse', PathInContainer: '/dev/fuse', CgroupPermissions: 'rwm' }],
  // AppArmor's profile for containers forbids to mount.
  SecurityOpt: ['apparmor=unconfined'],
};

type Rule = Omit<DiskDelay, 'delayMs'> & { delayMs: DiskDelay['delayMs'] | 'fail' };

/** Puts the program between a container and its command. Only the program is root, and only it may mount. */
export async function withSlowDisk(
  docker: Docker,
  host: Host,
  { HostConfig, ...create }: Docker.ContainerCreateOptions,
): Promise<{ create: Docker.ContainerCreateOptions; files: ContainerFile[] }> {
  const [{ Config }, [file]] = await Promise.all([
    docker.getImage(create.Image!).inspect(),
    host.container.getArchive({ path: slowDiskProgram }).then(readArchive),
  ]);
  const command = [create.Entrypoint ?? [], create.Cmd ?? []].flat();
  return {
    create: {
      ...create,
      User: '0',
      Entrypoint: [slowDiskProgram],
      Cmd: ['run', dataDirectory, rulesFile, Config.User, ...command],
      HostConfig: { ...HostConfig, ...mountPermissions },
    },
    files: [{ name: slowDiskProgram, content: file!.content, isProgram: true }],
  };
}

export function controlSlowDisks(containerOf: FindContainer): SlowDisks {
  const active = new Map<string, Set<Rule>>();
  // Through Docker, because the container may be stopped.
  const writeRules = async (node: Node) => {
    const archive = tarOf([{ name: rulesFile, content: formatRules([...(active.get(node.name) ?? [])]) }]);
    await containerOf(node).putArchive(archive, { path: '/' });
  };
  const switchRule = (node: Node, rule: Rule): Switches => ({
    async on() {
      active.getOrInsert(node.name, new Set()).add(rule);
      await writeRules(node);
    },
    async off() {
      active.get(node.name)?.delete(rule);
      await writeRules(node);
    },
  });
  return {
    delay: switchRule,
    fail: (node, folder) => switchRule(node, { delayMs: 'fail', operations: diskOperations, folder }),
    async measure(node, folder) {
      const command = [slowDiskProgram, 'write', posix.join(dataDirectory, folder)];
      const { exitCode, stdout, stderr } = await executeIn(containerOf(node), command);
      if (exitCode === 0) return JSON.parse(stdout);
      throw new EnvironmentError(`could not write to the disk of ${node.name}: ${stderr.trim()}`);
    },
  };
}

/** compose/fault-tools/slow-disk/rules.go explains the format. */
export function formatRules(delays: readonly Rule[]): string {
  const rules = delays.flatMap(({ delayMs, operations, folder }) =>
    operations.map((operation) => `${delayMs} ${operation} ${folder}`),
  );
  return `${[...rules, 'end'].join('\n')}\n`;
}
