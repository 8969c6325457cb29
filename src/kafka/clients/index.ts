/** The client libraries that runs can test. */
import { basename, extname } from 'node:path';
import { javaLibraries } from './java.ts';
import { javaLocal } from './java-local.ts';
import { kafkajs } from './kafkajs.ts';
import type { ClientLibrary } from './library.ts';
import { librdkafka } from './librdkafka.ts';
import { platformatic } from './platformatic.ts';
import { programLibrary } from './program.ts';

export const libraries: readonly ClientLibrary[] = [
  kafkajs,
  platformatic,
  librdkafka,
  ...javaLibraries,
  javaLocal,
];

export const libraryNames = libraries.map(({ name }) => name);

export function isInstalled({ requireInstalled }: ClientLibrary): boolean {
  try {
    requireInstalled?.();
    return true;
  } catch {
    return false;
  }
}

/** The libraries that can be used without further installation. */
export const listInstalledLibraries = (): ClientLibrary[] =>
  libraries.filter((each) => each.javaClass === undefined && isInstalled(each));

/** An application of a workload: a library by its name, or a program that joins as one. */
export interface ClientChoice {
  client: string;
  /** The path of the program. */
  program?: string | undefined;
}

/** @returns undefined if no library has the name, which workloads refuse */
export function findLibrary({ client, program }: ClientChoice): ClientLibrary | undefined {
  if (program !== undefined) return programLibrary(client, program);
  return libraries.find(({ name }) => name === client);
}

/** A program has the name of its file. Names are parts of measures, so other characters become `_`. */
export function nameProgram(path: string): string {
  return basename(path, extname(path)).replaceAll(/\W/g, '_');
}
