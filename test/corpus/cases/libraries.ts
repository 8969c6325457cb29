/** The ordinary service of each library, and bugs of old versions that are not in the track record. */
import type { ServiceLibrary } from '../../../src/model/cluster/libraries/index.ts';
import { type Case, type Cases, findExperiment } from '../case.ts';

/** A short session keeps the stall after a crash within the limit. */
const ordinary: Record<ServiceLibrary, Pick<Case, 'experiment' | 'consumer'>> = {
  java: { experiment: 'service-crashes', consumer: { 'session.timeout.ms': '10000' } },
  spring: { experiment: 'service-is-deployed' },
  librdkafka: { experiment: 'broker-crashes' },
  kafkajs: { experiment: 'service-crashes', consumer: { sessionTimeout: '10000' } },
  platformatic: { experiment: 'service-is-deployed' },
  'kafka-python': { experiment: 'broker-crashes' },
  aiokafka: { experiment: 'service-crashes' },
  sarama: { experiment: 'broker-crashes' },
  'franz-go': { experiment: 'service-is-deployed' },
  'kafka-go': { experiment: 'service-is-deployed' },
};

export const libraries: Cases = {
  ...Object.fromEntries(
    Object.entries(ordinary).map(([library, own]): [string, Case] => [
      `ordinary-${library}`,
      {
        truth: 'It is correct. It commits each record after its output is acknowledged.',
        library: library as ServiceLibrary,
        ...own,
      },
    ]),
  ),
  'dead-coordinator': {
    truth: 'Its library keeps sending offsets to the dead coordinator, until that broker is back.',
    library: 'aiokafka',
    version: '0.12.0',
    program: 'aiokafka-transactions',
    experiment: findExperiment('coordinator-stays-down'),
    // Longer than the broker stays down.
    keys: { patience: '2m' },
    missesObjective: true,
    // The library can also crash when the broker is back, as in the recorded history. That is no cause.
    causes: ['needs-broker', 'stale-broker'],
  },
  rewind: {
    truth:
      'If its committed offsets come after a poll has timed out, its library reads the whole topic again.',
    library: 'kafka-python',
    version: '2.2.7',
    experiment: findExperiment('offsets-come-late'),
    broken: ['restart-resumes'],
    causes: ['rewind'],
  },
};
