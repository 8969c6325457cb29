import type Docker from 'dockerode';
import { pluralize } from '../../base/text/words.ts';
import type { Driver } from '../../model/cluster/driver.ts';
import { isInitialNode } from '../../model/cluster/migration.ts';
import { getSecurity } from '../../model/cluster/security.ts';
import { hasTieredStorage } from '../../model/cluster/tiered-storage.ts';
import { hasProject, hasStandby, listZones } from '../../model/cluster/topology.ts';
import { javaProgram } from '../java/java-program.ts';
import { bootCluster, newClusterId } from './boot.ts';
import type { ClusterAddOn } from './boot-options.ts';
import { cleanAfterThisProcess } from './clean-after-this-process.ts';
import { composeFile } from './compose-file.ts';
import { connectEngine } from './engine/engine.ts';
import { findOtherClusters } from './engine/leftovers.ts';
import { readMachineSize } from './engine/traits.ts';
import { readDocumentedSettings } from './image-facts.ts';
import { findKafkaImage, type KafkaImage } from './images/kafka-image.ts';
import { findStorePlugin } from './remote-store.ts';

export interface DockerDriver extends Driver {
  docker: Docker;
  image: KafkaImage;
  toxiproxyImage: string;
  /** Makes nodes and clients of the image's Kafka version use this image. */
  addImage(image: KafkaImage): void;
  /** Later clusters get what is added here. */
  addOns: ClusterAddOn[];
}

/** Boots the clusters of runs in containers. */
export function dockerDriver(docker: Docker, image: KafkaImage, toxiproxyImage: string): DockerDriver {
  const images = new Map([[image.kafkaVersion, image]]);
  const addOns: ClusterAddOn[] = [];
  return {
    docker,
    addOns,
    image,
    toxiproxyImage,
    kafkaVersion: image.kafkaVersion,
    async provide(request, { say, progress }, signal) {
      // The engine may have stopped since the last run, or during one.
      const reconnect = () => connectEngine({ install: true, say });
      const options = { ...request, image, images, toxiproxyImage, addOns };
      const { topology } = request;
      const nodes = topology.nodes.filter((node) => isInitialNode(topology, node));
      // A broker must not wait for a download in the middle of an upgrade.
      for (const version of hasTieredStorage(request.settings) ? images.keys() : [])
        await findStorePlugin(version, say);
      progress(`booting ${pluralize(nodes.length, 'node')}`);
      const engine = await reconnect();
      using untilBooted = new DisposableStack();
      untilBooted.use(cleanAfterThisProcess('clean'));
      const cluster = await bootCluster(engine, newClusterId(), options, signal);
      const cleaning = untilBooted.move();
      const ready = nodes.length === 1 ? 'the node is ready' : `all ${nodes.length} nodes are ready`;
      progress(`${ready} after ${(cluster.bootMs / 1000).toFixed(1)} s`);
      return {
        ...cluster,
        async release(how) {
          using _ = cleaning;
          await reconnect();
          await cluster.release(how);
        },
      };
    },
    readMachineSize: () => readMachineSize(docker),
    findOtherClusters: () => findOtherClusters(docker),
    readSettings: (version, of) => readDocumentedSettings(docker, images.get(version)!, of),
    writeComposeFile({ topology, settings }) {
      // The file would show the passwords, and Toxiproxy's file cannot have the distances between zones.
      if (getSecurity(settings).protocol !== 'PLAINTEXT' || listZones(topology).length > 0) return undefined;
      if (hasStandby(topology) || hasProject(topology) || hasTieredStorage(settings)) return undefined;
      const { topic: _, producer: __, consumer: ___, ...ofNodes } = settings;
      const references = { kafka: image.reference, toxiproxy: toxiproxyImage };
      return composeFile({
        topology,
        kafkaVersion: image.kafkaVersion,
        settings: ofNodes,
        images: references,
      });
    },
    addImage: (added) => void images.set(added.kafkaVersion, added),
    provideProgram: (mainClass, say) => javaProgram(mainClass)(say),
    async addVersion(version, say) {
      if (!images.has(version)) images.set(version, await findKafkaImage(docker, { version, say }));
    },
  };
}
