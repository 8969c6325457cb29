import type { Monitoring } from '../../features/alerts/run/prometheus.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import type { Topology } from '../../model/cluster/topology.ts';
import type { KafkaImage } from './images/kafka-image.ts';
import type { startNodeProcess } from './node-process.ts';

export interface BootOptions {
  topology: Topology;
  image: KafkaImage;
  /** Images of other Kafka versions, by version, for upgrades and for clients. */
  images?: ReadonlyMap<string, KafkaImage> | undefined;
  toxiproxyImage: string;
  settings: Settings;
  /** The size of each node's data directory, which is then in memory and can fill up. Default: no limit. */
  diskBytes?: number | undefined;
  /** The names of the nodes whose disks can be slow. */
  slowDisks?: readonly string[] | undefined;
  /** See `ClusterRequest`. */
  hasLocalService?: true;
  /** Makes every node serve its metrics, and the cluster able to start a Prometheus. */
  monitoring?: Monitoring | undefined;
  /** Starts the process of a node. The boot benchmark compares other ways. */
  launch?: typeof startNodeProcess;
}
