import type { ClusterFlags } from './shared-options.ts';

/** Arguments and options, by their names in the request. */
export type Values = ClusterFlags & { from?: string; study?: string; [name: string]: unknown };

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
  /** Whether the setup describes only the cluster at the start, before the command upgrades it. */
  upgrades?: true;
  /**
   * What the command decides for itself, such as the mode of a study. The file's values give way to it.
   * @param upper its typed options, and those of its section
   */
  imply?(upper: Values): Promise<Values> | Values;
  /** @returns the keys of the top level that its own options replace */
  listReplaced?(upper: Values): string[];
  /** Whether `--set` has the values to compare, so that it cannot also have the team's settings. */
  comparesSettings?: true;
}
