import type Docker from 'dockerode';
import type { Memory } from '../../model/cluster/abilities/processes.ts';
import type { Node } from '../../model/cluster/topology.ts';
import { configurationDirectory } from './configuration.ts';
import type { FindContainer } from './container-control.ts';
import type { Host } from './hosts.ts';
import { hostProgram } from './links.ts';

export function controlMemory(containerOf: FindContainer, hostOf: (node: Node) => Host): Memory {
  return {
    getUse: (node) => readMemoryUse(containerOf(node)),
    async limit(node, bytes) {
      await containerOf(node).update({ Memory: bytes, MemorySwap: bytes });
    },
    async removeLimit(node, machineBytes) {
      // Docker cannot remove a limit, but the machine's whole memory has the same effect.
      await containerOf(node).update({ Memory: machineBytes, MemorySwap: -1 });
    },
    async consume(node, bytes) {
      const container = containerOf(node);
      // The program is copied from the node's host, so the image does not need one.
      const program = await hostOf(node).container.getArchive({ path: hostProgram });
      await container.putArchive(program, { path: configurationDirectory });
      const execution = await container.exec({
        Cmd: [`${configurationDirectory}${hostProgram}`, 'eat', String(bytes)],
      });
      await execution.start({ Detach: true });
    },
  };
}

/** The page cache does not count. */
export async function readMemoryUse(
  container: Docker.Container,
): Promise<{ usedBytes: number; limitBytes: number }> {
  const { memory_stats: memory } = await container.stats({ stream: false, 'one-shot': true });
  // cgroup v1 counts the container's own processes apart from child groups; `total_…` is the sum.
  const stats: Partial<Record<string, number>> = { ...memory.stats };
  const files = (which: string) => stats[`total_${which}`] ?? stats[which] ?? 0;
  const usedBytes = memory.usage - files('active_file') - files('inactive_file');
  return { usedBytes, limitBytes: memory.limit };
}
