/** A feature or a job: one folder, and one line in entry/extensions.ts. */

import type { Row } from '../base/document/blocks.ts';
import type { Say } from '../base/say.ts';
import type { ResultsExtension } from '../judge/extensions/installed.ts';
import type { Result } from '../judge/formats/suite-json.ts';
import type { SessionExtension } from './installed.ts';
import type { CommandDefinition, Terminal } from './options/command.ts';
import { listOptions, type OptionGroups } from './options/option.ts';
import type { Project } from './project/project.ts';

/** The `index.ts` of its folder. `--help` reads it, so it imports only options, and loads the rest. */
export interface Extension {
  /** Its own commands, by name. */
  commands?: Readonly<Record<string, AddedCommand>>;
  /**
   * The options that it adds to other commands, by the name of the command. `runExperiments` reads those of
   * `library` from a project file. Their values are declared in `AddedFlags`.
   */
  options?: Readonly<Record<string, OptionGroups>>;
  /** @returns the names of the values in `lower` that contradict those of `upper`, which have precedence */
  listReplacedValues?(upper: Values, lower: Values): string[];
  /** @returns the names of the values in the project file that the whole request cannot use */
  listUnfitValues?(request: Values, typed: Values): string[];
  /** @returns the names of the file's top-level values that apply to a command on an existing system, too */
  listKeptValues?(upper: Values, top: Values): string[];
  /** What `list` shows besides experiments, faults and steps, by the name of the list. */
  lists?: Readonly<Record<string, () => Promise<List>>>;
  /**
   * For a job that writes documents of its own beside the reports of its suite. `report` writes them again.
   */
  documents?: {
    /** The file that marks a folder as its results. The job writes it before its first run. */
    marker: string;
    load(): Promise<{ readDocuments(folder: string, results: readonly Result[]): Documents }>;
  };
  /** Removes what a killed process has left behind. It runs before most commands, so it must be quick. */
  cleanUp?(say: Say): Promise<void>;
  /** What needs no cluster: numbers, checks, causes and pages. */
  loadResults?(): Promise<{ results: ResultsExtension }>;
  /** What plans and executes runs: faults, steps and participants. */
  loadRun?(): Promise<{ run: SessionExtension }>;
}

export interface AddedCommand {
  definition: CommandDefinition;
  /** Its file exports a function with the name of the command, which returns the exit status. */
  load(): Promise<Record<string, (request: never, terminal: Terminal) => Promise<number>>>;
}

export interface Documents {
  write(folder: string): void;
  /** For the terminal, before and after the findings of the suite. */
  formatVerdict(): string;
  formatPaths(folder: string): string;
}

export interface List {
  entries(project?: Project): Promise<Entry[]> | Entry[];
  /** Says what an entry is, among the hits of a search. Without it, the list is not searched. */
  hit?: { label: string; weight: number; isLast?: true };
  /** Whether `list NAME WORDS` searches only this list. A name such as "clients" may also begin a failure. */
  isSearchedAlone?: true;
}

export interface Entry {
  name: string;
  summary: string;
  /** Entries of the same group are listed together. */
  group?: string | undefined;
  /** What `list NAME` shows below the summary. */
  details?(): Row[];
}

/** Arguments and options, by their names in the request. */
type Values = Readonly<Record<string, unknown>>;

/** The entry installs them. */
export const installedExtensions: Extension[] = [];

export const addToCommands = (names: readonly string[], groups: OptionGroups): Record<string, OptionGroups> =>
  Object.fromEntries(names.map((name) => [name, groups]));

/** The names of the options that extensions add to a command. */
export const listAddedOptions = (command: string): string[] =>
  installedExtensions.flatMap(({ options }) => listOptions(options?.[command] ?? {})).map(([name]) => name);
