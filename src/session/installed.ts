import type { AddedClusterMethods, AddedFlags } from '../base/extension-types.ts';
import type { Gap } from '../base/gap.ts';
import type { Say } from '../base/say.ts';
import { type AddedAbility, type ClusterAddOn, installedAddOns } from '../drivers/docker/boot-options.ts';
import type { DockerDriver } from '../drivers/docker/driver.ts';
import type { Run } from '../judge/formats/run-json.ts';
import type { SetupFiles } from '../kafka/setup/read-setup.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import { installRun, type RunExtension } from '../runner/install-run.ts';
import type { ClusterHost } from './library/inject.ts';
import type { Terminal } from './options/command.ts';
import type { FlagsOf } from './options/option.ts';
import type { CommandUse } from './options/setup-use.ts';
import type { clients, setup, sizeOptions } from './options/shared-options.ts';
import type { Project } from './project/project.ts';
import type { AddedRisks, RealSetup } from './risks/rule.ts';

/** The part of a feature or a job that plans and executes runs: its `run/index.ts`. */
export interface SessionExtension extends RunExtension {
  /**
   * Reads its own options, once for each command.
   * @returns what they change in each experiment
   * @throws UsageError if they are wrong
   */
  readFlags?(
    flags: Flags,
    context: { say: Say; isWatched: boolean },
  ): Promise<ChangeExperiment> | ChangeExperiment;
  /** Whether its options keep the cluster busy, so that the speed of the cluster can be compared. */
  isBusy?(flags: AddedFlags): boolean;
  /** What the verdict of a command would seem to cover, but does not with these options. */
  listGaps?(use: CommandUse, flags: Flags, team: { project: Project | undefined; files: SetupFiles }): Gap[];
  /** The service that its options describe. */
  findService?(flags: AddedFlags): TeamService | undefined;
  /** @returns why a suite skips the experiment with these options; undefined if it can run */
  explainUnsuitable?(experiment: Experiment, flags: Flags): string | undefined;
  /**
   * The experiments that this one stands for, named `experiment@variant`.
   * @param only the variants that the user has selected; empty for all
   */
  listVariants?(experiment: Experiment, only: readonly string[]): Experiment[];
  /** Its methods of a cluster in the library. Their types are declared in `AddedClusterMethods`. */
  extendCluster?(host: ClusterHost): Partial<AddedClusterMethods>;
  /** Its lines of `doctor`. */
  diagnose?(): Promise<Diagnosis[]>;
  /** Warns about options that change none of the experiments of `run`, or throws a UsageError. */
  checkSelection?(selection: CheckedSelection, terminal: Pick<Terminal, 'say' | 'project' | 'typed'>): void;
  /** Whether an earlier run had its part of this experiment, so that a suite can be resumed. */
  isAsPlanned?(run: Run, experiment: Experiment): boolean;
  risks?: AddedRisks;
  abilities?: AddedAbility;
  /** For a feature whose options change the clusters that `run` boots. No two runs share such a cluster. */
  addOn?: {
    /** @returns plain data, which each process of a parallel suite gets; undefined if it is not wanted */
    read(flags: Flags & { clusters?: string | undefined }): unknown;
    prepare(docker: DockerDriver['docker'], data: unknown, say: Say): Promise<ClusterAddOn>;
  };
}

/** With the options of the engine that features read too. */
export type Flags = AddedFlags &
  FlagsOf<typeof clients & typeof setup & typeof sizeOptions> & {
    cluster?: string | undefined;
    parallel?: number | undefined;
    maxOutage?: number | undefined;
    suite?: string | undefined;
    security?: string | undefined;
    set?: readonly string[] | undefined;
  };

export interface TeamService {
  /** Whether it is the team's own service, and no built-in one. */
  isOwn: boolean;
  /** Whether kafka-chaos sends inputs to it, and checks its results. */
  hasRecords: boolean;
  /** Whether a shell command starts it. */
  hasCommand: boolean;
}

/** The result of one check of `doctor`. */
export interface Diagnosis {
  subject: string;
  found: string;
  /** What to do; undefined if the check passed. */
  fix?: string | undefined;
  /** What cannot be tested on this machine. It does not fail the check. */
  limit?: string;
}

interface CheckedSelection {
  flags: AddedFlags;
  /** All that the request selects, and those of them that will run. */
  selected: readonly Experiment[];
  wanted: readonly Experiment[];
  setup: RealSetup | undefined;
}

export type ChangeExperiment = (experiment: Experiment) => Experiment;

export const sessionExtensions: SessionExtension[] = [];

export function installSession(extension: SessionExtension): void {
  if (sessionExtensions.includes(extension)) return;
  sessionExtensions.push(extension);
  if (extension.abilities) installedAddOns.push(extension.abilities);
  installRun(extension);
}

export const listAddedRisks = (): AddedRisks[] => sessionExtensions.flatMap(({ risks }) => risks ?? []);

export const isBusy = (flags: AddedFlags): boolean => sessionExtensions.some((each) => each.isBusy?.(flags));

export const findService = (flags: AddedFlags): TeamService | undefined =>
  sessionExtensions.map((each) => each.findService?.(flags)).find(Boolean);

/** The paths of the entry's programs, which install the same extensions in another process. */
export const installedPrograms: { worker?: string } = {};
