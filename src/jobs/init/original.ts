/** What is known about the team's own cluster. A field is missing if the source does not tell. */

import type { StandingMode } from '../../model/cluster/mode.ts';
import type { Draft } from './draft.ts';

export type Properties = Readonly<Record<string, string>>;

export interface Original {
  /** Such as Redpanda. It has no Kafka version, and no nodes that a test cluster could copy. */
  otherService?: string | undefined;
  /** Such as 3.9 or 3.9.1. */
  version?: string | undefined;
  /** What the settings suggest, if the version is unknown. */
  likelyVersion?: string | undefined;
  /** The same for the mode. */
  likelyMode?: StandingMode | undefined;
  /** `kraft-combined` if at least one broker is also a controller. */
  mode?: StandingMode | undefined;
  brokers?: number | undefined;
  /** The highest replication factor of any topic. */
  mostReplicas?: number | undefined;
  /** The number of controllers or ZooKeeper servers. */
  voters?: number | undefined;
  /** The rack of each broker, and null for a broker without one; `unknown` if there are racks. */
  racks?: readonly (string | null)[] | 'unknown' | undefined;
  /** As for `--security`, but the mechanism may be missing, or one that test clusters do not have. */
  security: string;
}

/** The Kafka of the team's Compose project, which may differ from production. */
export interface DevelopmentKafka extends Pick<Original, 'version' | 'mode'> {
  file: string;
}

/** A team's setup, with the files that hold copies of it. */
export interface FoundSetup extends Draft {
  original: Original;
  /** The value of `--client`, if the project file has to name the clients. */
  client?: string | undefined;
  /** The values from which the objectives are proposed. */
  brokerSettings?: Properties | undefined;
  /** Where the client settings can be read until the copy is written. */
  clientConfig?: string | undefined;
  /** Relative to the project file. */
  paths: { [Option in 'brokerConfig' | 'topics' | 'clientConfig']?: string | undefined };
}
