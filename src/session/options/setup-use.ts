import type { Gap } from '../../base/gap.ts';
import type { ClusterFlags } from './shared-options.ts';

/** Arguments and options, by their names in the request. */
export type Values = ClusterFlags & { from?: string; study?: string; [name: string]: unknown };

/** The project file, for a message about one of its lines. */
export interface FileEntries {
  path: string;
  entries: readonly { value: unknown; line: number }[];
}

/** What a command takes from a team's setup. Each command declares this, so shared code tests no names. */
export interface CommandUse {
  /** The command's name, and its section in the project file. For a change, also its key under `accept`. */
  name: string;
  /**
   * `test-cluster`: it boots a cluster, with topics, clients and the service.
   * `nodes`: it boots only the nodes, so the settings of topics and clients do not apply.
   * `existing`: it observes the team's real system, where the service may be running already.
   */
  system: 'test-cluster' | 'nodes' | 'existing';
  /**
   * What it does with the team's objectives; missing if it ignores them.
   * `failures`: it judges each experiment by them.
   * `change`: it judges a planned change, whose limit is `max-planned-outage`.
   * `comparison`: it compares runs or searches among them, and long outages are what it looks for.
   * `advice`: it computes the settings that meet them.
   */
  objectives?: 'failures' | 'change' | 'comparison' | 'advice';
  /** Whether its verdict includes the risks of the team's own cluster. */
  assessesRisks?: true;
  /** Whether all keys at the top level of the project file are its options, also `suite` and `out`. */
  ownsTopLevel?: true;
  /**
   * What the command decides for itself, such as the mode of a study. The file's values give way to it.
   * @param upper its typed options, and those of its section
   */
  imply?(upper: Values): Promise<Values> | Values;
  /** @returns the keys of the top level that its own options replace */
  listReplaced?(upper: Values): string[];
  /**
   * Translates the values that it inherits from the top level of the project file into its own options.
   * @param top all values of the top level, also those that gave way
   */
  fitInherited?(inherited: Values, top: Values, upper: Values, file: FileEntries): Values;
  /** What its verdict would seem to cover, but does not with these options. */
  listGaps?(flags: { client?: unknown; clientConfig?: unknown }, hasOwnService: boolean): Gap[];
  /** Whether `--set` has the values to compare, so that it cannot also have the team's settings. */
  comparesSettings?: true;
}
