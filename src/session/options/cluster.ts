import { UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import { chooseKafkaVersion, explainUnsupported, type Mode } from '../../model/cluster/mode.ts';
import { parseSettings, workloadRoles } from '../../model/cluster/settings.ts';
import { type WantedCluster, wantCluster } from '../../model/cluster/wanted-cluster.ts';
import { readZones } from '../../model/cluster/zones.ts';
import type { ClusterFlags } from './shared-options.ts';

/** @throws UsageError for what is not possible, before anything is started */
export function readClusterFlags(flags: ClusterFlags, defaultModes: readonly Mode[]): WantedCluster {
  const { set = [], zones } = flags;
  const requested = flags.mode ?? defaultModes;
  const version = flags.kafka ?? chooseKafkaVersion(requested, flags.image);
  const supported = requested.filter((mode) => explainUnsupported(mode, version) === undefined);
  const modes = flags.mode === undefined && supported.length > 0 ? supported : requested;
  const given = { ...flags, zones: zones === undefined ? undefined : readZones(zones) };
  return wantCluster(modes, given, parseSettings(set));
}

/**
 * @param reason why the command has only one mode
 * @throws UsageError if the user wants several
 */
export function requireOneMode({ modes }: Pick<WantedCluster, 'modes'>, reason: string): Mode {
  if (modes.length > 1) throw new UsageError(`--mode ${modes}: ${reason}`);
  return modes[0]!;
}

/** The same for commands that make a cluster, and no topic and no clients. */
export function readFlagsOfNodes(
  command: string,
  flags: ClusterFlags,
  modes: readonly Mode[],
): WantedCluster {
  const request = readClusterFlags(flags, modes);
  const other = [...workloadRoles, 'fault' as const].find((each) => request.settings[each] !== undefined);
  if (other !== undefined)
    throw new UsageError(
      `--set ${other}:…: "${command}" only sets up nodes, so ${other} settings have no effect; remove the option`,
    );
  if (request.modes.includes('zk-to-kraft')) {
    throw new UsageError(
      `--mode zk-to-kraft is only for migrations; use "${programName} upgrade --from zk --to kraft"`,
    );
  }
  return request;
}
