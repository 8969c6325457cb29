/** Makes an image of Debian packages, without a Dockerfile or a base image. */
import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import { launch, runAfterThisProcess } from '../../../base/launch.ts';
import { buildLimitMs, lastLines, requireSuccess } from '../../../base/run-command.ts';
import type { Say } from '../../../base/say.ts';
import { withProgress } from '../../../base/text/progress.ts';
import { ensurePrograms, isDebianLike, thisMachine } from '../engine/install.ts';
import { formatSources, readAptSources } from './apt-sources.ts';
import { followEngine, nameImage, removeIfUnused } from './build.ts';
import { definitionLabel, type ImageDefinition, readDebianArchitecture } from './definition.ts';

interface PackageRequest {
  definition: ImageDefinition;
  packages: readonly string[];
  /** The value of PATH. */
  path: string;
  /** The Debian release with these packages. Ubuntu uses its own release. */
  debianRelease: string;
}

/** @throws EnvironmentError if this machine cannot build it */
export async function importPackages(docker: Docker, request: PackageRequest, say: Say): Promise<void> {
  const { osRelease } = thisMachine();
  if (!isDebianLike(osRelease)) {
    throw new EnvironmentError(
      'without a registry, kafka-chaos can build images only on Debian and Ubuntu, because it uses their packages; on other systems, pull the images from a registry or use --image',
    );
  }
  await ensurePrograms([{ program: 'mmdebstrap', package: 'mmdebstrap' }], 'to build images', say);
  await withProgress(say, `building ${request.definition.reference}`, () =>
    streamPackages(docker, request, osRelease),
  );
}

async function streamPackages(
  docker: Docker,
  { definition, packages, path, debianRelease }: PackageRequest,
  osRelease: string,
): Promise<void> {
  const { release, sources } = findSources(debianRelease, osRelease);
  const options = [
    '--quiet',
    // Unpacks the packages without configuring them: that would take three times as long, and nothing here
    // needs it. Leaving out their documentation would take twice as long, and save only 18 MB.
    '--variant=extract',
    `--architectures=${await readDebianArchitecture(docker)}`,
    `--include=${packages.join(',')}`,
  ];
  // mmdebstrap streams the file system to the engine.
  const { child, closed } = launch(['mmdebstrap', ...options, release, '-', '-'], { timeout: buildLimitMs });
  using _guard = runAfterThisProcess('kill', String(child.pid));
  child.stdin!.end(sources);
  let complaints = '';
  child.stderr!.setEncoding('utf8').on('data', (text: string) => {
    complaints += text;
  });
  const requireBuilt = async (): Promise<void> =>
    requireSuccess(await closed, 'mmdebstrap', () => lastLines(complaints));
  let id: string | undefined;
  try {
    const messages = await docker.importImage(child.stdout!, {
      changes: [`ENV PATH=${path}`, 'ENV LANG=C.UTF-8', `LABEL ${definitionLabel}=${definition.hash}`],
    });
    await followEngine(docker, messages, ({ status }) => {
      if (status?.startsWith('sha256:')) id = status;
    });
    await requireBuilt();
    if (id === undefined) throw new Error('Docker did not report the id of the new image');
    await nameImage(docker, id, definition.reference);
  } catch (error) {
    const wasRunning = child.exitCode === null;
    child.kill();
    if (id !== undefined) await removeIfUnused(docker, id);
    // If mmdebstrap failed by itself, its error explains more than that of the engine.
    await (wasRunning ? closed : requireBuilt());
    throw new EnvironmentError(`importing ${packages[0]} failed: ${(error as Error).message}`);
  }
}

function findSources(debianRelease: string, osRelease: string): { release: string; sources: string } {
  const codename = /^VERSION_CODENAME=(.*)$/m.exec(osRelease)?.[1] ?? '';
  const release = /^ID=debian$/m.test(osRelease) ? debianRelease : codename;
  const sources = formatSources(readAptSources(), codename, release);
  if (sources === '') {
    throw new EnvironmentError(
      `images cannot be built: the apt sources of this machine do not contain the release "${codename}"`,
    );
  }
  return { release, sources };
}
