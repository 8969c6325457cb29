/**
 * A library that runs in this process can throw where no caller can catch it, such as in the listener of a
 * socket. That ends an application, but it must not end kafka-chaos.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { setMaxListeners } from 'node:events';
import { unlessAborted } from '../../base/promises.ts';

type OnCrash = (error: Error) => void;

export interface CrashGuard {
  /**
   * Calls the library. Uncaught errors of all that it starts, now or later, reach no listener of the process.
   * @throws the error of the crash, because the library may never answer after it
   */
  call<T>(callLibrary: () => Promise<T>): Promise<T>;
  /** Aborts at the first uncaught error. */
  crashed: AbortSignal;
  /** For `catch`: throws all other errors again. */
  ignoreCrash(error: unknown): void;
}

/** Callbacks, timers and sockets inherit the value from the code that created them. */
const owners = new AsyncLocalStorage<OnCrash>();

/** @param report gets the first uncaught error; later ones follow from it */
export function createCrashGuard(report: OnCrash = () => {}): CrashGuard {
  try {
    process.setUncaughtExceptionCaptureCallback(route);
  } catch {
    // An earlier guard has set it, or the program that uses kafka-chaos captures its errors itself, as
    // `node:domain` does.
  }
  const crash = new AbortController();
  // Each open send listens.
  setMaxListeners(0, crash.signal);
  const onCrash: OnCrash = (error) => {
    if (!crash.signal.aborted) report(error);
    crash.abort(error);
  };
  return {
    call: (callLibrary) => unlessAborted(owners.run(onCrash, callLibrary), crash.signal),
    crashed: crash.signal,
    ignoreCrash(error) {
      if (error !== crash.signal.reason) throw error;
    },
  };
}

function route(thrown: unknown): void {
  const error = thrown as Error;
  const onCrash = owners.getStore();
  if (onCrash !== undefined) {
    owners.exit(() => onCrash(error));
  } else if (!process.emit('uncaughtException', error)) {
    // Nobody listens, so Node has to end the process as usual.
    process.setUncaughtExceptionCaptureCallback(null);
    process.nextTick(() => {
      throw error;
    });
  }
}
