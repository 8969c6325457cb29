/** How engines differ. */
import { availableParallelism, hostname } from 'node:os';
import type Docker from 'dockerode';
import { UsageError } from '../../../base/errors.ts';
import type { MissingAbilities, Need } from '../../../model/cluster/abilities/index.ts';
import type { MachineSize } from '../../../model/cluster/driver.ts';

/** Podman sends the event `die` too, but its filters call it `died`. */
export const exitEvents = ['die', 'died'];

export async function isPodman(docker: Docker): Promise<boolean> {
  // Only Podman has this field.
  return 'BuildahVersion' in (await readInfo(docker));
}

/**
 * Podman gives even an internal network a gateway address. As root, that is an address of the machine.
 * @throws UsageError if a container in an internal network could connect to the machine
 */
export async function requireClosedNetworks(docker: Docker): Promise<void> {
  if ((await isPodman(docker)) && !(await readInfo(docker)).Rootless)
    throw new UsageError(
      'Podman as root cannot keep the containers of a Compose project from connecting to your machine; use Docker or rootless Podman',
    );
}

/** What `findMissingAbilities` can find. */
export const dependsOnCgroups: readonly Need[] = ['pausing', 'cpus', 'memory'];

export async function findMissingAbilities(docker: Docker): Promise<MissingAbilities> {
  const { CgroupDriver, CpuCfsQuota, MemoryLimit } = await readInfo(docker);
  if (CgroupDriver === 'none') {
    const reason =
      'this engine cannot pause or limit containers; a rootless engine needs cgroups v2 for that';
    return { pausing: reason, cpus: reason, memory: reason };
  }
  if (await isPodman(docker)) {
    const reason = 'kafka-chaos cannot change the limits of a running container on Podman';
    return { cpus: reason, memory: reason };
  }
  return {
    ...(!CpuCfsQuota && {
      cpus: 'this engine cannot limit CPUs, because it lacks the cgroup controller "cpu"',
    }),
    ...(!MemoryLimit && {
      memory: 'this engine cannot limit memory, because it lacks the cgroup controller "memory"',
    }),
  };
}

/** A local engine also counts the processors that this process may not use. */
export async function countProcessors(docker: Docker): Promise<number> {
  const { Name, NCPU } = await readInfo(docker);
  return Name === hostname() ? availableParallelism() : NCPU;
}

/** The probes run in this process's container or machine, so its limits count too. */
export async function readMachineSize(docker: Docker): Promise<MachineSize> {
  const { Name, MemTotal } = await readInfo(docker);
  return {
    processors: Math.min(await countProcessors(docker), availableParallelism()),
    memoryBytes: Name === hostname() ? process.availableMemory() : MemTotal,
  };
}

interface EngineInfo {
  Name: string;
  NCPU: number;
  MemTotal: number;
  CgroupDriver: string;
  CpuCfsQuota: boolean;
  MemoryLimit: boolean;
  /** Only on Podman. */
  Rootless?: boolean;
}

const infos = new WeakMap<Docker, Promise<EngineInfo>>();

function readInfo(docker: Docker): Promise<EngineInfo> {
  const info = infos.getOrInsertComputed(docker, () => docker.info());
  info.catch(() => infos.delete(docker));
  return info;
}
