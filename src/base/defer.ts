/**
 * Most commands import the code that talks to a cluster, but never call it. So large libraries are loaded
 * when they are first used. Use a deferred object only inside of functions, or each import loads it.
 */
import { createRequire } from 'node:module';
import { once } from './memoize.ts';

const loaders: (() => object)[] = [];

/** Returns a stand-in that creates the object when one of its properties is first read. */
export function defer<const T extends object>(create: () => T): T {
  const load = once(create);
  loaders.push(load);
  return new Proxy({} as T, { get: (_, name) => load()[name as keyof T] });
}

export const requirePackage = <T>(name: string): T => createRequire(import.meta.url)(name);

/** For example, `deferPackage<typeof import('yaml')>('yaml')`. */
export const deferPackage = <T extends object>(name: string): T => defer(() => requirePackage<T>(name));

/** Returns a base class that gets the real one when its first instance is created. */
export function deferClass<T extends new (...args: never[]) => object>(getClass: () => T): T {
  function Deferred(...args: never[]): object {
    Object.setPrototypeOf(Deferred.prototype, getClass().prototype);
    return Reflect.construct(getClass(), args, new.target);
  }
  return Deferred as unknown as T;
}

/** Loading blocks the process for up to a tenth of a second, so it must not happen during a measurement. */
export function loadDeferred(): void {
  for (const load of loaders) load();
}
