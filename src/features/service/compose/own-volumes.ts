/** The local disk of a service in the copy of a project: the volumes that no other service mounts. */
import { isFolderVolume } from './isolate.ts';
import type { ComposeModel } from './model.ts';

export function listOwnVolumes({ services }: ComposeModel, name: string): string[] {
  const ofOthers = Object.entries(services).flatMap(([key, { volumes = [] }]) =>
    key === name ? [] : volumes,
  );
  return (services[name]?.volumes ?? [])
    .flatMap(({ type, source, read_only }) => (type === 'volume' && !read_only && source) || [])
    .filter((source) => !isFolderVolume(source) && ofOthers.every((other) => other.source !== source));
}

/** For a further instance, which in production has a disk of its own. */
export function replaceOwnVolumes<Copy extends ComposeModel>(copy: Copy, name: string): Copy {
  const own = listOwnVolumes(copy, name);
  const service = copy.services[name]!;
  const volumes = service.volumes?.map((mount) =>
    own.includes(mount.source ?? '') ? { type: 'volume', target: mount.target } : mount,
  );
  return { ...copy, services: { ...copy.services, [name]: { ...service, volumes } } };
}

/** @returns the paths in the container. These folders have the team's own files, so they are never emptied */
export const listWritableFolders = ({ services }: ComposeModel, name: string): string[] =>
  (services[name]?.volumes ?? [])
    .filter(({ source = '', read_only }) => isFolderVolume(source) && !read_only)
    .map(({ target }) => target);
