import type Docker from 'dockerode';
import { EnvironmentError } from '../../base/errors.ts';
import { allSettledOrThrow } from '../../base/promises.ts';
import type { MissingAbilities, Need } from '../../model/cluster/abilities/index.ts';
import type { DockerError } from './engine/docker-error.ts';
import { hostProgram } from './links.ts';
import { rulePermissions } from './packets.ts';
import { runOnce } from './run-once.ts';
import { mountPermissions, slowDiskProgram } from './slow-disks.ts';

/** What faults need of the engine's kernel. `docker info` tells none of it, so it has to be tried. */
export type KernelFeature = 'nftables' | 'numgen' | 'reject' | 'rewrite' | 'queue' | 'redirect' | 'fuse';

/** The first feature that is missing is the reason. */
export type FeaturesByNeed = Partial<Record<Need, readonly KernelFeature[]>>;

const ofAllContainers: FeaturesByNeed = {
  packets: ['nftables'],
  randomLoss: ['nftables', 'numgen'],
  dns: ['nftables'],
  failedLookups: ['nftables', 'reject'],
  slowLookups: ['nftables', 'queue'],
};

export const featuresOfBootedClusters: FeaturesByNeed = {
  ...ofAllContainers,
  refusedDependencies: ['nftables', 'reject'],
  lostAnswers: ['nftables', 'reject', 'numgen', 'rewrite'],
  slowDisks: ['fuse'],
};

/** Their links do not go through Toxiproxy, unless rules redirect them. */
export const featuresOfAttachedContainers: FeaturesByNeed = {
  ...ofAllContainers,
  links: ['nftables'],
  refusedLinks: ['nftables', 'reject'],
  network: ['nftables'],
  toxics: ['nftables', 'reject', 'redirect'],
  requests: ['nftables', 'reject', 'redirect'],
};

interface Helper {
  docker: Docker;
  /** Has the programs of compose/fault-tools. */
  image: string;
}

/** Why each feature is missing, as the end of a sentence. */
type Reasons = Partial<Record<KernelFeature, string>>;
type RuleFeature = Exclude<KernelFeature, 'fuse'>;

const ruleTrials: Record<RuleFeature, { rule: string; lacks: string }> = {
  nftables: { rule: 'input lose=100', lacks: 'nftables, or is older than Linux 5.12' },
  numgen: { rule: 'input lose=50', lacks: 'the module nft_numgen, which drops packets at random' },
  reject: { rule: 'input reject', lacks: 'the module nft_reject_inet, which rejects packets' },
  rewrite: { rule: 'output reset=100', lacks: 'the permission to rewrite packets, as in a rootless engine' },
  queue: {
    rule: 'dns delay=1',
    lacks: 'one of the modules that delay packets (nfnetlink_queue, nft_compat, xt_NFQUEUE)',
  },
  redirect: {
    rule: 'arrival redirect=1 to-port=2',
    lacks: 'one of the modules that redirect connections (nft_chain_nat, nft_redir)',
  },
};

/** By engine, image and feature. Each connection to an engine is another object. */
const trials = new Map<string, Promise<Reasons>>();

/**
 * Tries only what these needs require, and each feature only once in this process.
 * @throws EnvironmentError if a trial fails for another reason than a missing feature
 */
export async function findUnmetNeeds(
  helper: Helper,
  featuresByNeed: FeaturesByNeed,
  needs: readonly Need[],
): Promise<MissingAbilities> {
  const { socketPath, host, port } = helper.docker.modem as unknown as Record<string, unknown>;
  const keyOf = (feature: KernelFeature): string => [socketPath, host, port, helper.image, feature].join();
  const features = [...new Set(needs.flatMap((need) => featuresByNeed[need] ?? []))];
  const untried = features.filter((feature) => !trials.has(keyOf(feature)));
  const trial = tryFeatures(helper, untried);
  for (const feature of untried) trials.set(keyOf(feature), trial);
  trial.catch(() => {
    for (const feature of untried) trials.delete(keyOf(feature));
  });
  const results = await Promise.all(features.map((feature) => trials.get(keyOf(feature))));
  const reasons: Reasons = Object.assign({}, ...results);
  const missing: MissingAbilities = {};
  for (const need of needs) {
    const reason = featuresByNeed[need]?.map((feature) => reasons[feature]).find(Boolean);
    if (reason !== undefined) missing[need] = reason;
  }
  return missing;
}

async function tryFeatures(helper: Helper, features: readonly KernelFeature[]): Promise<Reasons> {
  const ofRules = features.filter((feature) => feature !== 'fuse');
  try {
    const [rules, fuse] = await allSettledOrThrow([
      ofRules.length > 0 ? tryRules(helper, ofRules) : Promise.resolve({}),
      features.includes('fuse') ? tryFuse(helper) : Promise.resolve(undefined),
    ] as const);
    return { ...rules, ...(fuse && { fuse }) };
  } catch (cause) {
    const message = `could not check which faults the engine supports: ${(cause as Error).message}`;
    throw new EnvironmentError(message, { cause });
  }
}

async function tryRules(helper: Helper, features: readonly RuleFeature[]): Promise<Reasons> {
  const command = [hostProgram, 'try-rules', ...features.map((feature) => ruleTrials[feature].rule)];
  const { status, output } = await runHelper(helper, command, rulePermissions);
  if (status !== 0) throw new Error(`the trial of nftables exited with status ${status}: ${output}`);
  const errors: Record<string, string> = JSON.parse(output);
  const reasons: Reasons = {};
  for (const feature of features) {
    const { rule, lacks } = ruleTrials[feature];
    if (errors[rule] === '') continue;
    reasons[feature] = ['EPERM', 'EACCES'].includes(errors[rule]!)
      ? 'the engine does not allow containers to use nftables'
      : `the engine's kernel lacks ${lacks}`;
  }
  return reasons;
}

/** Mounts the file system of a slow disk, and writes to it. @returns why that is impossible */
async function tryFuse(helper: Helper): Promise<string | undefined> {
  // The image has no folder of its own.
  const folder = '/dev/shm';
  const command = [slowDiskProgram, 'run', folder, '/no-rules', '0', slowDiskProgram, 'write', folder];
  const withoutDevice = 'the engine has no /dev/fuse, which slow and failing disks need';
  const ended = await runHelper(helper, command, mountPermissions).catch((error: DockerError) => {
    if (error.statusCode === undefined || !error.message.includes('/dev/fuse')) throw error;
  });
  if (ended === undefined) return withoutDevice;
  const { status, output } = ended;
  if (status === 0) return undefined;
  if (/could not mount.*(no such device|no such file)/.test(output)) return withoutDevice;
  if (/could not mount.*(not permitted|permission denied|not implemented)/.test(output))
    return 'the engine does not allow containers to mount FUSE, which slow and failing disks need';
  throw new Error(`the trial of FUSE exited with status ${status}: ${output}`);
}

function runHelper(
  { docker, image }: Helper,
  command: readonly string[],
  permissions: Docker.HostConfig,
): Promise<{ status: number; output: string }> {
  const program = { image, command, files: [], permissions };
  return runOnce(docker, program, ({ status, lines }) => ({ status, output: lines.join(' ') }));
}
