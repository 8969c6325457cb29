/** Collects the output of a process. */
import type { ChildProcess } from 'node:child_process';

export interface Ended {
  status: number | null;
  stdout: string;
  stderr: string;
}

export interface Running {
  process: ChildProcess;
  /** Resolves as soon as the output so far matches. */
  says(pattern: RegExp | string): Promise<void>;
  ended: Promise<Ended>;
}

export function follow(child: ChildProcess): Running {
  let stdout = '';
  let stderr = '';
  const listeners = new Set<() => void>();
  const heard = () => {
    for (const listener of listeners) listener();
  };
  child.stdout!.on('data', (data) => {
    stdout += data;
    heard();
  });
  child.stderr!.on('data', (data) => {
    stderr += data;
    heard();
  });
  const ended = new Promise<Ended>((resolve) => {
    child.on('close', (status) => resolve({ status, stdout, stderr }));
  });
  return {
    process: child,
    ended,
    says: (pattern) =>
      new Promise((resolve, reject) => {
        const look = () => {
          const output = stderr + stdout;
          if (!(typeof pattern === 'string' ? output.includes(pattern) : pattern.test(output))) return;
          listeners.delete(look);
          resolve();
        };
        listeners.add(look);
        look();
        ended.then(() => reject(new Error(`ended without saying ${pattern}:\n${stderr}${stdout}`)), reject);
      }),
  };
}
