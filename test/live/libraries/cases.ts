/** Services that fail because of their own code, or because of a bug in an old version of their library. */
import { join } from 'node:path';
import type { Project } from './project.ts';

interface Case extends Project {
  /** One of them must be named, with at least these fields. */
  causes: Record<string, unknown>[];
  /** A part of `service` in run.json. */
  measured?: Record<string, unknown>;
}

const findExperiment = (name: string): string => join(import.meta.dirname, 'experiments', `${name}.ts`);
/** Shortens the wait for records that will never come. */
const patience = '20s';

export const cases: Record<string, Case> = {
  'unawaited-send': {
    library: 'spring',
    program: 'spring-unawaited',
    experiments: ['service-dies-before-output'],
    keys: { patience },
    causes: [{ kind: 'early-commit', hasOpenWrite: true }],
  },
  'skipped-record': {
    library: 'kafka-go',
    program: 'kafka-go-read-message',
    experiments: [findExperiment('commit-is-refused')],
    keys: { patience, output: undefined, 'output-command': 'touch invoices.txt && cat invoices.txt' },
    causes: [{ kind: 'skipped-after-commit-error' }],
    measured: { lost: 1 },
  },
  'dead-coordinator': {
    library: 'aiokafka',
    version: '0.12.0',
    program: 'aiokafka-transactions',
    experiments: [findExperiment('coordinator-stays-down')],
    causes: [{ kind: 'needs-broker' }, { kind: 'stale-broker' }],
    measured: { lost: 0 },
  },
  'stopped-consumer': {
    library: 'kafkajs',
    version: '1.16.0',
    program: 'kafkajs-unwatched',
    experiments: [findExperiment('commit-is-denied')],
    keys: { patience },
    causes: [{ kind: 'consumer-stopped' }],
    measured: { state: 'stuck' },
  },
  rewind: {
    library: 'kafka-python',
    version: '2.2.7',
    experiments: [findExperiment('offsets-come-late')],
    causes: [{ kind: 'rewind' }],
    measured: { lost: 0 },
  },
  crashes: {
    library: 'kafka-python',
    experiments: ['brokers-restart'],
    // Without retries, each change of a leader fails a send, and its exception ends the process.
    changes: [
      { target: 'producer', name: 'retries', value: '0' },
      { target: 'producer', name: 'enable_idempotence', value: 'False' },
      { target: 'consumer', name: 'session_timeout_ms', value: '8000' },
    ],
    keys: { 'max-planned-outage': '5s', 'any-order': true },
    causes: [{ kind: 'crashed' }],
    measured: { lost: 0 },
  },
};
