import { describe, expect, test } from 'vitest';
import { type Controller, trackController } from '../../../../src/kafka/workloads/observers/controller.ts';

function track() {
  const changes: string[] = [];
  const { addReport, addElection } = trackController(({ node, epoch }: Controller, timeNs) =>
    changes.push(`${node} ${epoch}${timeNs === undefined ? '' : ` at ${timeNs}`}`),
  );
  return { addReport, addElection, changes };
}

describe('trackController', () => {
  test('reports changes only', () => {
    const { addReport, changes } = track();
    addReport('a', { node: 'controller-1', epoch: 3 });
    addReport('b', { node: 'controller-1', epoch: 3 });
    addReport('a', { node: 'controller-1', epoch: 3 });
    addReport('b', { node: 'controller-1', epoch: 4 });
    expect(changes).toEqual(['controller-1 3', 'controller-1 4']);
  });

  test('ignores an isolated broker with an older epoch', () => {
    const { addReport, changes } = track();
    addReport('a', { node: 'controller-1', epoch: 3 });
    addReport('b', { node: 'controller-2', epoch: 4 });
    addReport('a', { node: 'controller-1', epoch: 3 });
    addReport('a', null);
    expect(changes).toEqual(['controller-1 3', 'controller-2 4']);
  });

  test('reports no controller if no broker knows one', () => {
    const { addReport, changes } = track();
    addReport('a', { node: 'controller-1', epoch: 3 });
    addReport('b', null);
    addReport('a', null);
    addReport('b', { node: 'controller-2', epoch: 5 });
    expect(changes).toEqual(['controller-1 3', 'null null', 'controller-2 5']);
  });

  test('prefers the last election over reports in ZooKeeper mode', () => {
    const { addReport, addElection, changes } = track();
    addElection('broker-1', 1);
    addReport('a', { node: 'broker-1', epoch: null });
    addElection('broker-2', 2);
    addReport('a', { node: 'broker-1', epoch: null });
    addElection('broker-1', 1);
    addReport('a', { node: 'broker-2', epoch: null });
    expect(changes.filter((each) => each !== 'null null')).toEqual(['broker-1 1', 'broker-2 2']);
  });

  test('reports an election at once, while brokers wait for a frozen controller', () => {
    const { addReport, addElection, changes } = track();
    addElection('controller-1', 3, -5);
    addReport('a', { node: 'controller-1', epoch: 3 });
    addReport('a', null);
    addElection('controller-2', 4, 70);
    addReport('a', null);
    addReport('a', { node: 'controller-1', epoch: 3 });
    addReport('a', { node: 'controller-2', epoch: 4 });
    addElection('controller-3', 5, 90);
    const lost = ['null null', 'controller-1 3', 'null null'];
    expect(changes).toEqual([...lost, 'controller-2 4 at 70', 'controller-3 5 at 90']);
  });

  test('uses reports without an epoch in ZooKeeper mode if no election was logged', () => {
    const { addReport, changes } = track();
    addReport('a', { node: 'broker-3', epoch: null });
    expect(changes).toEqual(['broker-3 null']);
  });
});
