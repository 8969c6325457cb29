/** Finds the image of Prometheus: the official one, or one that is built from Debian's package. */
import type Docker from 'dockerode';
import { buildOnce } from '../../../drivers/docker/images/build.ts';
import { findBuiltImage, type ImageDefinition } from '../../../drivers/docker/images/definition.ts';
import { importPackages } from '../../../drivers/docker/images/import-packages.ts';
import { findLocalCopy, pullImage } from '../../../drivers/docker/images/pull.ts';
import { tryInTurn } from '../../../drivers/docker/images/source.ts';

const official = 'prom/prometheus:v3.5.0';
const fromDebian: ImageDefinition = { reference: 'kafka-chaos/prometheus:debian', hash: 'trixie-2' };

/**
 * @returns the name of the image. Its PATH has `prometheus` and `promtool`
 * @throws EnvironmentError with the reasons, if none can be pulled or built
 */
export async function findPrometheusImage(docker: Docker, say: (line: string) => void): Promise<string> {
  if ((await findBuiltImage(docker, fromDebian)) !== undefined) return fromDebian.reference;
  const local = await findLocalCopy(docker, official);
  if (local !== undefined) return local.reference;
  const pull = async () => (await pullImage(docker, official, say)).reference;
  const build = async () => {
    await buildOnce(docker, fromDebian, async () => {
      const content = {
        packages: ['prometheus', 'base-files'],
        path: '/usr/bin:/bin',
        debianRelease: 'trixie',
      };
      await importPackages(docker, { definition: fromDebian, ...content }, say);
    });
    return fromDebian.reference;
  };
  return await tryInTurn('Prometheus', { pull, build });
}
