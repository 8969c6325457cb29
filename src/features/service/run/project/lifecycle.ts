/**
 * Does for one instance what Compose does when it starts or stops a container. Compose itself can only start
 * all containers of a service, including one that a fault has killed.
 */
import { posix } from 'node:path';
import { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import { unlessAborted } from '../../../../base/promises.ts';
import { lastLines } from '../../../../base/run-command.ts';
import { executeIn } from '../../../../drivers/docker/execute.ts';
import { type ComposeModel, unescapeAll } from '../../compose/model.ts';
import type { ProjectObserver } from '../../compose/project.ts';

export type Lifecycle = Record<
  'beforeStart' | 'afterStart' | 'beforeStop',
  (container: Docker.Container) => Promise<void>
>;

const hookLimitMs = 60_000;

export function imitateLifecycle(
  escaped: ComposeModel,
  name: string,
  { say, signal }: Pick<ProjectObserver, 'say' | 'signal'>,
): Lifecycle {
  const model = unescapeAll(escaped);
  const runHooks = async (container: Docker.Container, kind: 'post_start' | 'pre_stop'): Promise<void> => {
    try {
      for (const { command, user, working_dir, environment = {} } of model.services[name]![kind] ?? []) {
        const Env = Object.entries(environment).flatMap(([key, value]) =>
          value === null ? [] : `${key}=${value}`,
        );
        const { exitCode, stdout, stderr } = await unlessAborted(
          executeIn(container, command, { User: user, WorkingDir: working_dir, Env }),
          AbortSignal.any([signal, AbortSignal.timeout(hookLimitMs)]),
        );
        if (exitCode) throw new Error(`exit code ${exitCode} ${lastLines(stdout + stderr)}`);
      }
    } catch (error) {
      // A fault can be the reason, so the run continues.
      if (!signal.aborted) say(`the ${kind} hook of ${name} failed: ${(error as Error).message}`);
    }
  };
  // As with a restart policy, only the first start of a container counts.
  const starting = new Set<string>();
  return {
    async beforeStart(container) {
      if (!/^(created|configured)$/.test((await container.inspect()).State.Status)) return;
      starting.add(container.id);
      await copyInlineFiles(container, model, name);
    },
    async afterStart(container) {
      if (starting.delete(container.id)) await runHooks(container, 'post_start');
    },
    beforeStop: (container) => runHooks(container, 'pre_stop'),
  };
}

export async function copyInlineFiles(
  container: Docker.Container,
  model: ComposeModel,
  name: string,
): Promise<void> {
  for (const kind of ['secrets', 'configs'] as const)
    for (const { source, target = source, uid, gid, mode = 0o444 } of model.services[name]![kind] ?? []) {
      const declared = model[kind]?.[source];
      const content = declared?.content ?? model['x-variables']?.[declared?.environment ?? ''];
      if (!content) continue;
      const header = {
        name: posix.resolve(kind === 'secrets' ? '/run/secrets' : '/', target).slice(1),
        uid: Number(uid ?? 0),
        gid: Number(gid ?? 0),
        mode: typeof mode === 'string' ? Number.parseInt(mode, 8) : mode,
      };
      const archive = pack();
      archive.entry(header, content);
      archive.finalize();
      await container.putArchive(Readable.from(archive), { path: '/', copyUIDGID: Boolean(uid ?? gid) });
    }
}
