/** `doctor`: checks the machine and says how to fix what is missing. It leaves nothing behind. */

import { readFileSync, statfsSync } from 'node:fs';
import { availableParallelism, hostname, totalmem } from 'node:os';
import { join } from 'node:path';
import { exitStatus } from '../../base/errors.ts';
import { isInstalled } from '../../base/installation.ts';
import { programName } from '../../base/program-name.ts';
import { pluralize, wrapText } from '../../base/text/words.ts';
import { useAddress } from '../../drivers/docker/engine/address.ts';
import { adviseInstall, type EngineConnection, reachEngine } from '../../drivers/docker/engine/engine.ts';
import { findLeftovers } from '../../drivers/docker/engine/leftovers.ts';
import { findMissingAbilities, isPodman } from '../../drivers/docker/engine/traits.ts';
import { findLocalKafkaImage } from '../../drivers/docker/images/kafka-image.ts';
import { imageSourceVariable } from '../../drivers/docker/images/source.ts';
import { hasToxiproxyImage, toxiproxyReference } from '../../drivers/docker/images/toxiproxy-image.ts';
import { tryEngine } from '../../drivers/docker/trial.ts';
import {
  type FeaturesByNeed,
  featuresOfAttachedContainers,
  featuresOfBootedClusters,
  findUnmetNeeds,
} from '../../drivers/docker/try-kernel.ts';
import { explainUnmet, type MissingAbilities, type Need } from '../../model/cluster/abilities/index.ts';
import { adviseOnOffset, describeOffset } from '../../model/cluster/clock-offset.ts';
import { loadAllExperiments } from '../../runner/experiment/load.ts';
import { listClusterNeeds } from '../../runner/participants/index.ts';
import { type Diagnosis, sessionExtensions } from '../../session/installed.ts';
import type { Command } from './definitions/index.ts';
import { usualKafkaVersions } from './setup.ts';

const afterSetup = `run "${programName} setup", and then "doctor" again`;
const gibibyte = 2 ** 30;
/** For six nodes of about 300 MiB, and the images of two versions. */
const required = { node: 26, cores: 2, memoryBytes: 4 * gibibyte, diskBytes: 5 * gibibyte };

/** Prints a line for each check. @returns the exit status: 2 if one of them failed */
export const doctor: Command<'doctor'> = async () => {
  const findings = [...aboutProgram(), ...(await aboutEngine())];
  for (const { diagnose } of sessionExtensions) findings.push(...((await diagnose?.()) ?? []));
  process.stdout.write(`${findings.map(formatFinding).join('\n')}\n`);
  return findings.every(({ fix }) => fix === undefined) ? exitStatus.passed : exitStatus.inconclusive;
};

/** "ok   cores        2"; what to do stands below. */
export function formatFinding({ subject, found, fix, limit }: Diagnosis): string {
  const line = `${subject.padEnd(12)} ${found}`;
  const remark = fix ?? limit;
  if (remark === undefined) return `ok   ${line}`;
  const margin = ' '.repeat(18);
  const below = wrapText(remark, 80 - margin.length).map((each) => `${margin}${each}`);
  return [`${fix === undefined ? 'note' : 'FIX '} ${line}`, ...below].join('\n');
}

function aboutProgram(): Diagnosis[] {
  const major = Number(process.versions.node.split('.')[0]);
  return [
    {
      subject: 'Node',
      found: `${process.versions.node} (${process.execPath})`,
      fix: major >= required.node ? undefined : `install Node ${required.node} or newer`,
    },
    {
      subject: 'npm packages',
      found: hasPackages() ? 'installed' : 'incomplete',
      fix: hasPackages() ? undefined : 'run npm ci',
    },
  ];
}

/** npm writes this file when an installation is complete. */
function hasPackages(): boolean {
  if (isInstalled) return true;
  try {
    readFileSync(join(import.meta.dirname, '../../../node_modules/.package-lock.json'));
    return true;
  } catch {
    return false;
  }
}

async function aboutEngine(): Promise<Diagnosis[]> {
  let reached: EngineConnection | undefined;
  try {
    reached = await reachEngine();
  } catch (error) {
    return [
      {
        subject: 'engine',
        found: (error as Error).message,
        fix: 'make sure that this Docker engine is running and reachable, or set DOCKER_HOST to another engine',
      },
    ];
  }
  if (reached === undefined) {
    const size = { cores: availableParallelism(), memoryBytes: totalmem() };
    return [{ subject: 'engine', found: 'not running', fix: adviseInstall() }, ...aboutSize(size)];
  }
  const { docker, address } = reached;
  useAddress(address);
  const info = await docker.info();
  const product = (await isPodman(docker)) ? 'Podman' : 'Docker';
  return [
    { subject: 'engine', found: `${product} ${info.ServerVersion}, via ${address.how}` },
    {
      subject: 'storage',
      found: `${info.Driver} in ${info.DockerRootDir}`,
      fix:
        info.Driver === 'vfs'
          ? 'use the overlay2 storage driver, because vfs copies the whole image for every container'
          : undefined,
    },
    ...(info.Name === hostname() ? aboutDisk(info.DockerRootDir) : []),
    ...aboutSize({ cores: info.NCPU, memoryBytes: info.MemTotal }),
    ...(await aboutImages(docker)),
    ...(await aboutTrial(docker)),
    ...(await aboutFaults(docker)),
    await aboutLeftovers(docker),
  ];
}

function aboutSize({ cores, memoryBytes }: { cores: number; memoryBytes: number }): Diagnosis[] {
  return [
    {
      subject: 'cores',
      found: String(cores),
      fix:
        cores >= required.cores
          ? undefined
          : `use a machine with at least ${required.cores} cores; with fewer cores, results are inconclusive`,
    },
    {
      subject: 'memory',
      found: formatGibibytes(memoryBytes),
      fix:
        memoryBytes >= required.memoryBytes
          ? undefined
          : `a cluster of six nodes needs ${formatGibibytes(required.memoryBytes)}: give Docker more memory, or use fewer nodes`,
    },
  ];
}

/** Empty if the user may not read the folder. */
function aboutDisk(folder: string): Diagnosis[] {
  try {
    const { bavail, bsize } = statfsSync(folder);
    const free = bavail * bsize;
    const fix =
      free >= required.diskBytes
        ? undefined
        : `make sure that ${folder} has ${formatGibibytes(required.diskBytes)} of free space`;
    return [{ subject: 'disk', found: `${formatGibibytes(free)} free`, fix }];
  } catch {
    return [];
  }
}

async function aboutImages(docker: EngineConnection['docker']): Promise<Diagnosis[]> {
  const missing = 'missing';
  const source = process.env[imageSourceVariable];
  const limit = source ? `, from the source that ${imageSourceVariable}=${source} allows` : '';
  const fix = `"${programName} setup" installs it${limit}`;
  const findings: Diagnosis[] = [];
  for (const version of usualKafkaVersions) {
    const image = await findLocalKafkaImage(docker, version);
    findings.push({
      subject: `Kafka ${version}`,
      found: image?.reference ?? missing,
      fix: image === undefined ? fix : undefined,
    });
  }
  const has = await hasToxiproxyImage(docker);
  findings.push({
    subject: 'Toxiproxy',
    found: has ? toxiproxyReference : missing,
    fix: has ? undefined : fix,
  });
  return findings;
}

async function aboutTrial(docker: EngineConnection['docker']): Promise<Diagnosis[]> {
  const subject = 'container';
  if (!(await hasToxiproxyImage(docker))) return [{ subject, found: 'not tried', fix: afterSetup }];
  try {
    const { isRelayed, offset } = await tryEngine(docker, toxiproxyReference);
    const clock = offset.aheadMs === 0 ? 'the same as on this machine' : describeOffset(offset.aheadMs);
    const fix = adviseOnOffset(offset);
    return [
      { subject, found: `started, and its port is reached ${isRelayed ? 'through a relay' : 'directly'}` },
      { subject: 'clock', found: offset.aheadMs === 0 || fix ? clock : `${clock}; runs correct for it`, fix },
    ];
  } catch (error) {
    return [{ subject, found: 'does not work', fix: (error as Error).message }];
  }
}

async function aboutFaults(docker: EngineConnection['docker']): Promise<Diagnosis[]> {
  const subject = 'faults';
  const missing = await findMissingAbilities(docker);
  if (!(await hasToxiproxyImage(docker)))
    return [{ subject, found: 'not tried', fix: afterSetup }, ...(await listSkipped(missing))];
  const tryAll = (features: FeaturesByNeed) =>
    findUnmetNeeds({ docker, image: toxiproxyReference }, features, Object.keys(features) as Need[]);
  try {
    const [ofBooted, ofAttached] = await Promise.all([
      tryAll(featuresOfBootedClusters),
      tryAll(featuresOfAttachedContainers),
    ]);
    const known = Object.values(ofBooted);
    const onlyAttached = [...new Set(Object.values(ofAttached))].filter((reason) => !known.includes(reason));
    const findings = [
      ...(await listSkipped({ ...missing, ...ofBooted })),
      ...onlyAttached.map((limit) => ({ subject, found: 'some do not work in attached containers', limit })),
    ];
    return findings.length > 0 ? findings : [{ subject, found: 'the engine supports all of them' }];
  } catch (error) {
    return [
      { subject, found: 'not checked', fix: (error as Error).message },
      ...(await listSkipped(missing)),
    ];
  }
}

/** One finding for each reason, with the built-in experiments that a suite skips for it. */
async function listSkipped(missing: MissingAbilities): Promise<Diagnosis[]> {
  const reasons = [...new Set(Object.values(missing))];
  const experiments = reasons.length > 0 ? await loadAllExperiments() : [];
  const skipped = Map.groupBy(experiments, (each) => explainUnmet(listClusterNeeds(each), missing));
  return reasons.map((reason) => {
    const names = skipped
      .get(reason)
      ?.map(({ name }) => name)
      .join(', ');
    const limit = `${names ?? 'some faults'} cannot run, because ${reason}`;
    return { subject: 'faults', found: 'some experiments are skipped', limit };
  });
}

async function aboutLeftovers(docker: EngineConnection['docker']): Promise<Diagnosis> {
  const leftovers = await findLeftovers(docker);
  return {
    subject: 'leftovers',
    found: leftovers.length === 0 ? 'none' : `from ${pluralize(leftovers.length, 'interrupted run')}`,
    fix:
      leftovers.length === 0
        ? undefined
        : `"${programName} clean" removes these leftovers; the next run also removes them`,
  };
}

function formatGibibytes(bytes: number): string {
  return `${(bytes / gibibyte).toFixed(1)} GiB`;
}
