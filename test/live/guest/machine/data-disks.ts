/** What the guest gets from this machine, because it has no network. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { usualKafkaVersions } from '../../../../src/entry/commands/setup.ts';
import { copyKafkaImage } from '../../engines/stand-ins/copy-images.ts';
import { startDocker, stateFolder } from '../../engines/stand-ins/engines.ts';
import { programFolder } from '../../engines/stand-ins/install-package.ts';
import { guestFolder, writeDisk } from './system-disk.ts';

export const imageDisk = join(guestFolder, 'images');
export const packageDisk = join(guestFolder, 'package');

/**
 * Docker's data root with only the images of Kafka. An engine on this machine unpacks them, because that
 * takes minutes under emulation.
 */
export async function writeImageDisk(): Promise<void> {
  const dataRoot = join(stateFolder, 'machines/guest/lib/docker');
  rmSync(dataRoot, { recursive: true, force: true });
  {
    await using engine = await startDocker('guest', { features: {}, 'storage-driver': 'overlay2' });
    for (const version of usualKafkaVersions) await copyKafkaImage(engine, version);
  }
  await writeDisk(dataRoot, imageDisk);
}

/** Node, the installed package, and the agent. */
export async function writePackageDisk(): Promise<void> {
  const installed = join(programFolder, '../..');
  await build({
    entryPoints: [join(import.meta.dirname, 'agent.ts')],
    outfile: join(installed, 'agent.mjs'),
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    // Without the path that leads the name of the package to the sources.
    tsconfigRaw: {},
  });
  await writeDisk(installed, packageDisk);
}
