import { describe, expect, it } from 'vitest';
import type { Entry, NodeLogSign } from '../../../../src/model/history/entry.ts';
import { measureRecovery, type NamedNode } from '../../../../src/model/history/measures/recovery.ts';
import type { PartitionAvailability, Window } from '../../../../src/model/history/measures/windows.ts';
import { event, fold, healed, injected, inTime, leadership, operation, phase } from '../literals.ts';

const log = (atMs: number, what: NodeLogSign, node = 'controller-1') =>
  event(atMs, { kind: 'node-log', node, what, line: what });

const available = (
  partition: number,
  ...windows: [from: number, to: number | null][]
): PartitionAvailability => ({
  partition,
  windows: windows.map(
    ([fromMs, toMs]): Window => ({ fromMs, toMs, atLeastMs: 0, atMostMs: 0, ongoing: toMs === null }),
  ),
  longestMs: 0,
  unavailableMs: 0,
});

const nodes = [
  { name: 'broker-1', id: 1, roles: ['broker'] },
  { name: 'broker-2', id: 2, roles: ['broker'] },
  { name: 'controller-1', id: 101, roles: ['controller'] },
] as const;

const measure = (
  entries: Entry[],
  partitions: PartitionAvailability[] = [],
  of: readonly NamedNode[] = nodes,
) => fold(entries, measureRecovery({ partitions: () => partitions, nodes: of }));

const steadyState = [leadership(0, 1, 5, [1, 2, 3], 0), leadership(0, 2, 3, [2, 3, 1], 1)];

describe('recovery', () => {
  it('is null without a fault', () => {
    expect(measure([...steadyState, log(10, 'fenced'), operation(0, 2)], [available(0)])).toEqual({
      detectedMs: null,
      electedMs: null,
      clientMs: null,
      firstAckMs: null,
      steadyMs: null,
      fullIsrMs: null,
      lagDrainedMs: null,
    });
  });

  it('uses the earliest log line that a broker was fenced or its session expired', () => {
    const history = [injected(1000), log(10_500, 'session-expired'), log(10_000, 'fenced')];
    expect(measure(history).detectedMs).toBe(9000);
  });

  it('ignores signs before the step of the fault, and counts signs before the confirmed effect as 0', () => {
    expect(measure([log(500, 'fenced'), phase(900, 'fault'), injected(1000)]).detectedMs).toBeNull();
    expect(measure([phase(900, 'fault'), log(950, 'fenced'), injected(1000)]).detectedMs).toBe(0);
  });

  it('uses the scheduled time if an application reports its invocation too early', () => {
    const java = (atMs: number) => operation(atMs - 3000, atMs + 5, { scheduledMs: atMs });
    const history = inTime(java(900), java(990), injected(1000), java(1100), java(1200));
    expect(measure(history, [available(0)]).firstAckMs).toBe(105);
  });

  it('does not wait for new leaders in the healthy log directories of a broker', () => {
    const evidence = {
      'broker-1 offline directory': 'log-2',
      'broker-1 offline replicas': '0',
      'broker-1 online replicas': '1',
    };
    const history = [
      leadership(0, 1, 5, [1, 2], 0),
      leadership(0, 1, 5, [1, 2], 1),
      event(1000, {
        kind: 'fault-injected',
        fault: 'fail-log-directory',
        nodes: ['broker-1'],
        links: [],
        evidence,
      }),
      leadership(1200, 2, 6, [2], 0),
      leadership(16_000, 2, 6, [2], 1),
      log(30_000, 'session-expired'),
    ];
    expect(measure(history)).toMatchObject({ electedMs: 200, detectedMs: null });
  });

  const fencing = (atMs: number, id: number) =>
    event(atMs, { kind: 'node-log', node: 'controller-1', what: 'fenced', line: `Fencing broker ${id}` });

  it('ignores the fencing of a healthy broker', () => {
    const history = [injected(1000, ['broker-1']), fencing(3000, 2), fencing(10_000, 1)];
    expect(measure(history).detectedMs).toBe(9000);
    expect(measure([injected(1000, ['controller-1']), fencing(11_000, 1)]).detectedMs).toBeNull();
  });

  it.each(['stop', 'restart', 'delete-pod', 'drain'])(
    'detects a broker after %s only if it has not handed over its partitions',
    (kind) => {
      const detect = (...handOver: Entry[]) =>
        measure([
          leadership(0, 1, 0, [1, 2]),
          phase(500, 'fault'),
          ...handOver,
          injected(1000, ['broker-1'], kind),
          fencing(9_500, 1),
        ]).detectedMs;
      expect(detect(leadership(600, 2, 1, [2]))).toBeNull();
      expect(detect()).toBe(8_500);
    },
  );

  it('uses brokers that lost a link to a coordinator, or any broker if the links are unknown', () => {
    expect(measure([injected(1000, []), fencing(10_000, 1)]).detectedMs).toBe(9000);
    const cut = (...links: string[]) => ({ ...injected(1000, []), links }) as Entry;
    const given = [fencing(5_000, 3), fencing(10_000, 1)];
    expect(measure([cut('broker-1->controller-2'), ...given]).detectedMs).toBe(9000);
    expect(measure([cut('broker-1->broker-2', 'broker-2->broker-1'), ...given]).detectedMs).toBeNull();
    const session = log(19_000, 'session-expired', 'zookeeper-1');
    expect(measure([cut('broker-1->zookeeper-1'), session]).detectedMs).toBe(18_000);
    expect(measure([cut('broker-2->broker-1'), session]).detectedMs).toBeNull();
  });

  it('knows the roles of nodes with any name', () => {
    const detect = (link: string, ...of: NamedNode[]) =>
      measure([{ ...injected(1000, []), links: [link] } as Entry, fencing(10_000, 1)], [], of).detectedMs;
    const kafka = { name: 'kafka-a', id: 1, roles: ['broker'] };
    const zoo = { name: 'zoo-a', id: 1, roles: ['zookeeper'] };
    const combined = { name: 'kafka-b', id: 2, roles: ['broker', 'controller'] };
    expect(detect('kafka-a->zoo-a', kafka, zoo)).toBe(9000);
    expect(detect('kafka-b->kafka-a:quorum', kafka, combined)).toBe(9000);
    expect(detect('clients->kafka-a', kafka, zoo)).toBeNull();
  });

  it('ignores outages while nodes restart', () => {
    const history = inTime(injected(1000), operation(1019, 1024), phase(20_000, 'healing'), healed(22_000));
    expect(measure(history, [available(0, [20_500, 21_000])]).firstAckMs).toBe(24);
  });

  it('counts from the end of the process, even if the effect was confirmed later', () => {
    const ends = event(1_000, { kind: 'process', node: 'broker-1', running: false, exitCode: 137 });
    const history = inTime(
      [...steadyState, phase(900, 'fault'), ends, operation(1_019, 1_024, { partition: 1 })],
      [log(16_000, 'session-expired'), leadership(16_100, 2, 6, [2, 3], 0), injected(17_000)],
      [operation(17_020, 17_025, { partition: 1 }), leadership(19_900, 2, 6, [1, 2, 3], 0)],
    );
    const partitions = [available(0, [990, 16_500]), available(1)];
    expect(measure(history, partitions)).toMatchObject({
      detectedMs: 15_000,
      electedMs: 15_100,
      firstAckMs: 15_500,
      fullIsrMs: 18_900,
    });
    expect(measure(history, [available(1)]).firstAckMs).toBe(24);
    // The end of another process does not count.
    const other = { ...ends, node: 'broker-2' };
    const elsewhere = inTime([
      ...steadyState,
      phase(900, 'fault'),
      other,
      injected(17_000),
      operation(17_020, 17_025),
    ]);
    expect(measure(elsewhere, [available(0)]).firstAckMs).toBe(25);
  });

  it('counts from the damage of the links, even if it was proved later', () => {
    const links = ['broker-1->controller-1'];
    const damaged = event(1_000, { kind: 'links-damaged', links });
    const proved = event(3_000, { kind: 'fault-injected', fault: 'cut', nodes: [], links, evidence: {} });
    const history = inTime(phase(900, 'fault'), damaged, operation(1_019, 1_024), proved, fencing(10_000, 1));
    expect(measure(history, [available(0)])).toMatchObject({ detectedMs: 9_000, firstAckMs: 24 });
  });

  it('finds when the client got an answer from the new leader', () => {
    const attempts = [
      operation(500, 502, { broker: 1 }),
      operation(1_100, 1_102, { broker: 1, outcome: 'unknown' }),
      operation(1_400, 3_500, { broker: 3 }),
      operation(3_600, 3_602, { broker: 3 }),
    ];
    const elections = [leadership(3_000, 3, 6, [2, 3], 0)];
    const history = inTime([...steadyState, ...attempts], [injected(1_000)], elections);
    expect(measure(history).clientMs).toBe(2_500);
    expect(measure(inTime([...steadyState, ...attempts], [injected(1_000)])).clientMs).toBeNull();
    const unaware = inTime([...steadyState, ...attempts.slice(0, 2)], [injected(1_000)], elections);
    expect(measure(unaware).clientMs).toBeNull();
  });

  it('finds when the consumer caught up, but not before all partitions acknowledge again', () => {
    const lag = (...behindMs: [number, number][]) => ({
      behind: behindMs.map(([from, to]) => ({ fromNs: from * 1e6, toNs: to * 1e6 })),
      knownUntilNs: 20_000e6,
    });
    const drained = (found: ReturnType<typeof lag>, partitions: PartitionAvailability[]) =>
      fold(
        [...steadyState, injected(1_000)],
        measureRecovery({ partitions: () => partitions, nodes, lag: () => found }),
      ).lagDrainedMs;
    expect(drained(lag(), [available(0, [900, 5_000])])).toBe(4_000);
    expect(drained(lag([5_500, 9_000]), [available(0, [900, 5_000])])).toBe(8_000);
    expect(drained(lag([5_500, 18_000]), [available(0, [900, 5_000])])).toBeNull();
    expect(drained(lag(), [available(0, [900, null])])).toBeNull();
  });

  it('finds when all partitions of the faulty leader had a new one', () => {
    const led = [...steadyState, leadership(0, 1, 8, [1, 2, 3], 2)];
    const history = [
      ...led,
      injected(1000, ['broker-1']),
      leadership(1500, 3, 4, [3], 1), // led by broker 2, which is healthy
      leadership(2000, null, 6, [1], 0),
      leadership(3000, 2, 7, [2, 3], 0),
    ];
    expect(measure(history).electedMs).toBeNull();
    expect(measure([...history, leadership(3500, 3, 9, [2, 3], 2)]).electedMs).toBe(2500);
  });

  it('uses the first new leader if the faulty brokers are unknown', () => {
    const history = [...steadyState, injected(1000, []), leadership(1500, 3, 4, [3], 1)];
    expect(measure(history).electedMs).toBe(500);
  });

  it('ignores elections and other signs of an earlier step', () => {
    const attempts = [operation(500, 502, { broker: 1 }), operation(2_400, 2_402, { broker: 2 })];
    const history = inTime(
      [...steadyState, ...attempts, phase(1_000, 'fault')],
      [log(1_900, 'fenced'), log(1_950, 'controller-elected')],
      [leadership(2_000, 2, 6, [2, 3], 0), leadership(4_000, 1, 7, [1, 2, 3], 0)],
      [operation(4_500, 4_502, { broker: 1 }), phase(5_000, 'fault'), injected(5_010)],
      [log(14_000, 'fenced'), leadership(14_100, 2, 8, [2, 3], 0), operation(14_200, 14_210, { broker: 2 })],
    );
    expect(measure(history)).toMatchObject({ detectedMs: 8_990, electedMs: 9_090, clientMs: 9_200 });
  });

  it('ignores a later leader election if only a controller was faulty', () => {
    const history = [...steadyState, injected(1_000, ['controller-1']), log(2_500, 'controller-elected')];
    expect(measure([...history, leadership(35_000, 3, 6, [2, 3], 0)]).electedMs).toBe(1_500);
    const ofZooKeeper = [...steadyState, injected(1_000, ['zookeeper-1']), leadership(35_000, 3, 6, [2, 3])];
    expect(measure(ofZooKeeper).electedMs).toBeNull();
  });

  it('ignores the same leader in the same epoch', () => {
    expect(measure([...steadyState, injected(1000), leadership(2000, 1, 5, [1], 0)]).electedMs).toBeNull();
  });

  it('uses the new controller if no leader was faulty', () => {
    const history = [...steadyState, injected(1000, ['controller-1']), log(2500, 'controller-elected')];
    expect(measure(history).electedMs).toBe(1500);
  });

  it('has the first acknowledgement when the slowest partition returned', () => {
    const partitions = [available(0, [990, 10_000]), available(1, [995, 12_000])];
    expect(measure([injected(1000), healed(20_000)], partitions).firstAckMs).toBe(11_000);
  });

  it('has no first acknowledgement if a partition never returned', () => {
    expect(
      measure([injected(1000)], [available(0, [990, 9000]), available(1, [990, null])]).firstAckMs,
    ).toBeNull();
    expect(measure([injected(1000)], [available(0)]).firstAckMs).toBeNull();
  });

  it('uses the first acknowledgement of a later attempt if there was no outage', () => {
    const history = inTime(injected(1000), operation(999, 1001), operation(1019, 1024));
    expect(measure(history, [available(0)]).firstAckMs).toBe(24);
  });

  it('ignores an outage of the healing', () => {
    const history = inTime(injected(1000), operation(1019, 1024), healed(20_000));
    expect(measure(history, [available(0, [20_500, 21_000])]).firstAckMs).toBe(24);
  });

  it('has a full ISR when all partitions have as many replicas in sync as before', () => {
    const history: Entry[] = [
      ...steadyState,
      injected(1000),
      leadership(2000, 2, 6, [2, 3], 0),
      leadership(2100, 2, 3, [2, 3], 1),
      leadership(5000, 2, 6, [2, 3, 1], 0),
      leadership(6000, 2, 3, [2, 3, 1], 1),
    ];
    expect(measure(history).fullIsrMs).toBe(5000);
    expect(measure([...history, leadership(7000, 2, 3, [2], 1)]).fullIsrMs).toBeNull();
    expect(
      measure([...history, leadership(7000, 2, 3, [2], 1), leadership(8000, 2, 3, [1, 2, 3], 1)]).fullIsrMs,
    ).toBe(7000);
  });

  it('has a full ISR at once if it never shrank, and null without leadership events', () => {
    expect(measure([...steadyState, injected(1000)]).fullIsrMs).toBe(0);
    expect(measure([injected(1000)]).fullIsrMs).toBeNull();
  });
});
