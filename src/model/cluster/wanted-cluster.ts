/**
 * The cluster that somebody wants, in options of the command line or of a program, with the same checks for
 * both.
 */

import { z } from 'zod';
import { UsageError } from '../../base/errors.ts';
import type { AbilityName, MissingAbilities } from './abilities/index.ts';
import { type Cluster, podAbilities } from './cluster.ts';
import { rejectUnsupportedCluster } from './cluster-settings.ts';
import { chooseKafkaVersion, explainUnsupported, type Mode, type Sizes, standingModes } from './mode.ts';
import { explainWrongSecurity } from './security.ts';
import { rejectReservedSettings, rejectUnreadSettings, type Settings } from './settings.ts';
import type { Setup } from './setup.ts';
import { zonesSchema } from './zones.ts';

export interface WantedCluster {
  modes: Mode[];
  kafkaVersion: string;
  /** No version was requested, so the image may have another one. */
  isVersionOpen: boolean;
  /** The option that sets the version, for messages. Default: `--kafka`. */
  versionOption?: string;
  image: string | undefined;
  /** Only those that were given. */
  sizes: Partial<Sizes>;
  settings: Settings;
  setup?: Setup;
  /** What the engine cannot do. Unknown if none is running. */
  missingOnEngine?: MissingAbilities | undefined;
  /** A cluster that runs already, and is broken instead of a new one. */
  running?: Cluster;
}

const count = z.int().min(1).max(99).optional();

/** What a program says of a cluster, besides its settings. */
export const clusterOptions = {
  /** `zk`, `kraft` or `kraft-combined`. Default: the mode of `brokerConfig`, or else `kraft`. */
  mode: z.enum(standingModes).default('kraft'),
  /** The Kafka version. Default: the newest version that supports the mode. */
  kafka: z.string().optional(),
  /** A Kafka image to use instead of one that kafka-chaos finds or builds. */
  image: z.string().optional(),
  brokers: count,
  controllers: count,
  zookeepers: count,
  /**
   * The number of zones to spread the nodes over, or one zone letter per node:
   * `{ brokers: 'aabc', controllers: 'aab' }`.
   */
  zones: zonesSchema.optional(),
  /**
   * The security protocol, with the SASL mechanism if it has one: `SSL`, `SASL_SSL:SCRAM-SHA-512`.
   * Default: `PLAINTEXT`.
   */
  security: z.string().optional(),
  /** The path of your brokers' server.properties, or of Strimzi's Kafka resource. */
  brokerConfig: z.string().optional(),
  /** The path of a file with the output of `kafka-topics.sh --describe`, or with Strimzi's KafkaTopics. */
  topics: z.string().optional(),
};

type Given = { [Name in 'kafka' | 'image' | 'security']?: string | undefined } & {
  [Name in 'brokers' | 'controllers' | 'zookeepers' | 'zones']?: Sizes[Name] | undefined;
};

/** @throws UsageError for what is not possible, before anything is started */
export function wantCluster(modes: readonly Mode[], given: Given, others: Settings): WantedCluster {
  const { kafka, image, security, brokers, controllers, zookeepers, zones } = given;
  const kafkaVersion = kafka ?? chooseKafkaVersion(modes, image);
  const settings = security === undefined ? others : { ...others, cluster: { ...others.cluster, security } };
  rejectReservedSettings(settings);
  for (const mode of modes) {
    const reason = explainUnsupported(mode, kafkaVersion);
    if (reason !== undefined) throw new UsageError(reason);
    rejectUnreadSettings(mode, settings);
    rejectUnsupportedCluster(mode, kafkaVersion, settings);
  }
  const sizes = Object.entries({ brokers, controllers, zookeepers, zones });
  return {
    modes: [...new Set(modes)],
    kafkaVersion,
    isVersionOpen: kafka === undefined,
    image,
    sizes: Object.fromEntries(sizes.filter(([, size]) => size !== undefined)),
    settings,
  };
}

/**
 * @returns why a cluster that kafka-chaos boots with these settings would lack one of the abilities;
 *   undefined if it has all
 */
export function explainUnbootable(settings: Settings, needs: readonly AbilityName[]): string | undefined {
  if (needs.some((name) => podAbilities.includes(name)))
    return 'it needs Kafka on Kubernetes; run "attach" with --namespace, and add --cluster';
  return explainWrongSecurity(settings, needs);
}
