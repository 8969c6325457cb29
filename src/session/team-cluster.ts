import { findMode, findTestVersion, type SetupFiles } from '../kafka/setup/read-setup.ts';
import { chooseKafkaVersion, explainUnsupported, type Mode } from '../model/cluster/mode.ts';
import { parseSettings } from '../model/cluster/settings.ts';
import type { ClusterFlags } from './options/shared-options.ts';

export interface TeamCluster {
  /** The mode of production, if the broker configuration tells. */
  modeOfFiles: Mode | undefined;
  /** From `--mode`; or the mode of the files, unless the version or the settings need another one. */
  modes: readonly Mode[] | undefined;
  /** The mode that other options are meant for. They do no harm in the other mode. */
  likelyMode: Mode | undefined;
  /** From `--kafka`, or from the broker configuration unless an image has its own version. */
  kafkaVersion: string | undefined;
}

export type ClusterOptions = Pick<
  ClusterFlags,
  'mode' | 'kafka' | 'image' | 'set' | 'zookeepers' | 'controllers'
>;

const ofZooKeeper = /^zookeeper\./;
const ofKRaft = /^(broker\.(session\.timeout|heartbeat\.interval)\.ms$|controller\.quorum\.)/;

/** Whether only brokers in the other mode read this setting. */
export const isOfOtherMode = (key: string, mode: Mode): boolean =>
  (mode === 'zk' ? ofKRaft : ofZooKeeper).test(key) && mode !== 'zk-to-kraft';

/** @param askedKeys the settings that the user asks about */
export function readTeamCluster(
  options: ClusterOptions,
  { brokerConfig }: SetupFiles,
  askedKeys: readonly string[] = [],
): TeamCluster {
  const { kafka, image, zookeepers, controllers } = options;
  const kafkaVersion =
    kafka ?? (image === undefined ? brokerConfig && findTestVersion(brokerConfig) : undefined);
  const canBeZooKeeper =
    explainUnsupported('zk', kafkaVersion ?? chooseKafkaVersion(['zk'], image)) === undefined;
  /** Signs of both modes, as in a migration, tell nothing. */
  const decide = (isZooKeeper: boolean, isKRaft: boolean): Mode | undefined => {
    if (isZooKeeper === isKRaft) return undefined;
    if (isKRaft) return 'kraft';
    return canBeZooKeeper ? 'zk' : undefined;
  };
  const { broker = {}, controller, zookeeper } = parseSettings(options.set ?? []);
  const hasKey = (pattern: RegExp): boolean =>
    [...Object.keys(broker), ...askedKeys].some((key) => pattern.test(key));
  const modeOfFiles = brokerConfig && findMode(brokerConfig);
  const needed = decide(zookeeper !== undefined, controller !== undefined);
  const isPossible = modeOfFiles !== 'zk' || (canBeZooKeeper && needed !== 'kraft');
  const mode = isPossible ? (modeOfFiles ?? needed) : 'kraft';
  return {
    modeOfFiles,
    modes: options.mode ?? (mode && [mode]),
    likelyMode: decide(
      zookeepers !== undefined || hasKey(ofZooKeeper),
      controllers !== undefined || hasKey(ofKRaft),
    ),
    kafkaVersion,
  };
}

/** @param defaults those of the command, for a team that tells nothing */
export function chooseModes(
  { modes, likelyMode }: TeamCluster,
  defaults: readonly Mode[] = ['kraft'],
): readonly Mode[] {
  if (modes !== undefined) return modes;
  const usesZooKeeper = (mode: Mode): boolean => mode === 'zk';
  if (likelyMode === undefined) return defaults;
  return defaults.some((mode) => usesZooKeeper(mode) === usesZooKeeper(likelyMode)) ? defaults : [likelyMode];
}
