/** A driver that has an address and nothing else. It creates one topic, and deletes it at the end. */

import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { pluralize } from '../../base/text/words.ts';
import { javaProgram } from '../../drivers/java/java-program.ts';
import { openAdmin } from '../../kafka/requests/admin.ts';
import { getBudget } from '../../kafka/requests/budget/broker-budget.ts';
import { commitOffsets } from '../../kafka/requests/describe-cluster.ts';
import type { Access } from '../../model/cluster/access.ts';
import type { Driver } from '../../model/cluster/driver.ts';
import { getInitialCoordination } from '../../model/cluster/migration.ts';
import type { Watched } from '../../model/cluster/watched.ts';
import { deleteResources } from './delete-resources.ts';
import { rememberHealth } from './health.ts';
import { createSpreadTopic } from './placement.ts';
import { javaNeedsDocker, type WatchPlan } from './plan.ts';
import { type CreatedResources, openWatchJournal } from './running-watches.ts';
import { vacateEmptyBrokers } from './vacate-brokers.ts';

interface DriverOptions {
  /** Of the results. */
  folder: string;
  /** Is called before the clients start, with an access that follows the brokers. */
  onProvided(access: Access): Promise<void>;
}

export function watchedDriver(plan: WatchPlan, { folder, onProvided }: DriverOptions, say: Say): Driver {
  const { cluster: found, topic, groups, clientConfig, kubernetes } = plan;
  const { topology, release: kafkaVersion } = found;
  // The clients of the run keep this list, and so they follow the brokers.
  const bootstrapServers = [...found.access.bootstrapServers];
  const access = { ...found.access, bootstrapServers };
  const ids = new Map(found.brokers.map(({ id, server }) => [server, id]));
  const learn: Watched['learn'] = (brokers) => {
    for (const { id, server } of brokers) {
      ids.set(server, id);
      if (!bootstrapServers.includes(server)) bootstrapServers.push(server);
    }
    for (const server of bootstrapServers) getBudget(server).isWatched = true;
  };

  const provide: Driver['provide'] = async (_, __, signal) => {
    const resources: CreatedResources = {
      clusterId: found.id,
      topics: topic.isNew ? [topic.name] : [],
      groups,
    };
    const journal = openWatchJournal(
      { ...resources, servers: bootstrapServers, clientConfig, kubernetes, folder },
      say,
    );
    const admin = openAdmin(access, 'kafka-chaos');
    const release = async () => {
      await deleteResources(access, resources, admin).then(journal.close, ({ message }: Error) =>
        say(`${message}; the next "watch" or "heal" on this machine will retry the cleanup`),
      );
      await admin.close();
    };
    try {
      if (topic.isNew) {
        await createSpreadTopic(admin, topic, found.brokers, signal);
        await vacateEmptyBrokers(plan, admin.connections, say, signal);
      } else {
        // The groups begin behind the records of earlier watches.
        for (const group of groups) await commitOffsets(admin, group, topic.name, topic.firstOffsets);
      }
      const { degradedBefore, findProblems } = await rememberHealth(admin, access, plan);
      if (degradedBefore > 0)
        say(
          `${pluralize(degradedBefore, 'partition')} already out of sync before the change; this does not affect the verdict`,
        );
      await onProvided(access);
      const { firstOffsets } = topic;
      const brokerAt = (server: string) => ids.get(server);
      const { brokers } = found;
      return {
        id: plan.group,
        topology,
        kafkaVersion,
        access,
        clientAccess: access,
        images: {},
        bootMs: 0,
        watched: {
          topic: topic.name,
          group: plan.group,
          firstOffsets,
          firstIntervalMs: plan.firstIntervalMs,
          brokers,
          learn,
          brokerAt,
          findProblems,
        },
        isMember: () => true,
        coordinatedBy: (node) => getInitialCoordination(topology, node),
        release,
      };
    } catch (error) {
      await release();
      throw error;
    }
  };
  return {
    topology,
    kafkaVersion,
    provide,
    findOtherClusters: async () => [],
    provideProgram: (mainClass, say) => javaProgram(mainClass)(say),
    addVersion: async () => {},
    readSettings: () => Promise.reject(new UsageError(javaNeedsDocker)),
  };
}
