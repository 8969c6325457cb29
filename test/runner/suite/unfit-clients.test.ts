import { expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { defaultSizes, type Mode, newestKafkaVersion } from '../../../src/model/cluster/mode.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import type { Planned } from '../../../src/runner/suite/plan.ts';
import { leaveOutUnfitClients } from '../../../src/runner/suite/unfit-clients.ts';

function leaveOut(clients: readonly string[], modes: readonly Mode[], kafkaVersion: string) {
  const experiment = checkExperiment(
    {
      name: 'e',
      shows: 'x',
      method: [],
      workload: { applications: clients.map((client) => ({ client })) },
      expectations: [{ name: 'nothing is lost', measure: 'safety.lost', equals: 0 }],
    },
    'test',
  );
  const planned = modes.map(
    (mode, index): Planned => ({ index, experiment, mode, n: 1, sizes: defaultSizes, settings: {} }),
  );
  const said: string[] = [];
  const runs = leaveOutUnfitClients(planned, kafkaVersion, (line) => said.push(line));
  return { said, left: runs.map((run) => run.experiment.workload.applications.map(({ client }) => client)) };
}

test('leaves a client out of the runs that it does not fit', () => {
  const { left, said } = leaveOut(['java', 'java-share'], ['zk', 'kraft'], '4.2.0');
  expect(left).toEqual([['java'], ['java', 'java-share']]);
  expect(said).toEqual([
    'java-share needs Kafka 4.2 or newer in KRaft mode, so it is skipped in the runs with ZooKeeper',
  ]);
});

test('does not run the same Java client twice', () => {
  expect(leaveOut(['java', 'java4'], ['kraft'], newestKafkaVersion).left).toEqual([['java']]);
  expect(leaveOut(['java4'], ['kraft'], newestKafkaVersion).left).toEqual([['java4']]);
});

test('refuses a client that fits no run', () => {
  expect(() => leaveOut(['java-share'], ['zk', 'kraft'], '3.9.2')).toThrow(UsageError);
  expect(() => leaveOut(['java-share'], ['kraft'], '3.9.2')).toThrow(/java-share needs Kafka 4.2 or newer/);
});
