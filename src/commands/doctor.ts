/** `doctor`: checks the machine and says how to fix what is missing. It changes nothing. */

import { readFileSync, statfsSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';
import { join } from 'node:path';
import { exitStatus } from '../base/errors.ts';
import { isInstalled } from '../base/installation.ts';
import { programName } from '../base/program-name.ts';
import { adviseInstall, type EngineConnection, reachEngine } from '../docker/engine/engine.ts';
import { findLeftovers } from '../docker/engine/leftovers.ts';
import { findLocalKafkaImage } from '../docker/images/kafka-image.ts';
import { imageSourceVariable } from '../docker/images/source.ts';
import { hasToxiproxyImage, toxiproxyReference } from '../docker/images/toxiproxy-image.ts';
import { pluralize, wrapText } from '../text/words.ts';
import type { Command } from './definitions/index.ts';
import { usualKafkaVersions } from './setup.ts';

/** The result of one check. */
interface Diagnosis {
  subject: string;
  found: string;
  /** What to do; undefined if the check passed. */
  fix?: string | undefined;
}

const gibibyte = 2 ** 30;
/** For six nodes of about 300 MiB, and the images of two versions. */
const required = { node: 24, cores: 2, memoryBytes: 4 * gibibyte, diskBytes: 5 * gibibyte };

/** Prints a line for each check. @returns the exit status: 2 if one of them failed */
export const doctor: Command<'doctor'> = async () => {
  const findings = [...aboutProgram(), ...(await aboutEngine())];
  process.stdout.write(`${findings.map(formatFinding).join('\n')}\n`);
  return findings.every(({ fix }) => fix === undefined) ? exitStatus.passed : exitStatus.inconclusive;
};

/** "ok   cores        2"; what to do stands below. */
export function formatFinding({ subject, found, fix }: Diagnosis): string {
  const line = `${subject.padEnd(12)} ${found}`;
  if (fix === undefined) return `ok   ${line}`;
  const margin = ' '.repeat(18);
  return [`FIX  ${line}`, ...wrapText(fix, 80 - margin.length).map((each) => `${margin}${each}`)].join('\n');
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
    readFileSync(join(import.meta.dirname, '../../node_modules/.package-lock.json'));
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
  const info = await docker.info();
  return [
    { subject: 'engine', found: `Docker ${info.ServerVersion}, via ${address.how}` },
    {
      subject: 'storage',
      found: `${info.Driver} in ${info.DockerRootDir}`,
      fix:
        info.Driver === 'vfs'
          ? 'use the overlay2 storage driver, because vfs copies the whole image for every container'
          : undefined,
    },
    ...aboutDisk(info.DockerRootDir),
    ...aboutSize({ cores: info.NCPU, memoryBytes: info.MemTotal }),
    ...(await aboutImages(docker)),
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

/** Empty if the engine is on another machine. */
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
