/** What a team's files say about its cluster. */

import type { DescribedPartition } from '../../model/cluster/description.ts';
import type { TopicSpec } from '../requests/topics.ts';
import type { BrokerConfig } from './broker-config.ts';
import type { BrokerFile } from './broker-file.ts';
import type { UnresolvedSetting } from './check-values.ts';
import type { CopyOrigin } from './origin.ts';

/** The file of `--broker-config`, in any format. */
export interface BrokerConfigFile extends BrokerFile, Pick<BrokerConfig, 'security'> {
  path: string;
  unresolved?: UnresolvedSetting[];
}

export interface SetupFiles {
  brokerConfig?: BrokerConfigFile | undefined;
  topics?: TopicSpec[] | undefined;
  /** Kafka's own topics, if the file lists them. */
  internalTopics?: TopicSpec[];
  partitions?: DescribedPartition[];
  /** From `--racks`, by broker id. They replace those of the files. */
  racks?: Record<string, string>;
  /** Only if the files are copies that `init` has made. */
  origin?: CopyOrigin | undefined;
  /** The managed service, such as "Amazon MSK". Missing if no file tells. */
  provider?: string | undefined;
}
