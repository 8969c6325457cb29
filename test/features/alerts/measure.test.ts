import { expect, test } from 'vitest';
import { measureAlerts } from '../../../src/features/alerts/measure.ts';
import type { Event, EventBody } from '../../../src/model/history/entry.ts';

type AlertEvent = Extract<EventBody, { kind: 'alert' }>;
const s = 1e9;

/** A fault from second 10 to second 40. */
function measure(alert: Partial<AlertEvent>, { hasFault = true, hasRestart = true } = {}) {
  const fold = measureAlerts();
  const add = (timeNs: number, event: EventBody) => fold.add({ type: 'event', timeNs, ...event } as Event);
  const fault = { fault: 'kill', nodes: ['broker-1'], links: [], evidence: {} };
  add(1 * s, { kind: 'phase', name: 'steady' });
  if (hasFault) {
    add(9 * s, { kind: 'phase', name: 'fault' });
    add(10 * s, { kind: 'fault-injected', ...fault });
    add(40 * s, { kind: 'phase', name: 'healing' });
    if (hasRestart) add(41 * s, { kind: 'process', node: 'broker-1', running: true, exitCode: null });
    add(45 * s, { kind: 'fault-healed', ...fault });
  }
  add(46 * s, { kind: 'phase', name: 'recovery' });
  add(60 * s, { kind: 'alert', alert: 'BrokerDown', forMs: 30_000, active: [], missing: [], ...alert });
  const { state, afterMs } = fold.result()!.rules[0]!;
  return { state, afterMs };
}

const active = (fromS: number, toS: number, firingS: number | null = null) => ({
  active: [{ fromNs: fromS * s, toNs: toS * s, firingNs: firingS === null ? null : firingS * s }],
});

test.each([
  ['fires after the fault', active(12, 50, 42), { state: 'fired', afterMs: 32_000 }],
  ['would fire if the fault lasted', active(12, 41), { state: 'pending', afterMs: 32_000 }],
  [
    'reacts to a change that outlasts "for"',
    { ...active(12, 41), windowMs: 60_000 },
    { state: 'pending', afterMs: 32_000 },
  ],
  [
    'reacts to a change that passes too soon',
    { ...active(12, 41), windowMs: 30_000 },
    { state: 'uncertain', afterMs: 32_000 },
  ],
  ['was noticed only during the healing', active(44, 50), { state: 'late', afterMs: 64_000 }],
  ['becomes true when a broker restarts', active(47, 50), { state: 'silent', afterMs: null }],
  ['fires when a broker restarts', active(47, 50, 47), { state: 'silent', afterMs: null }],
  ['notices a clean shutdown before it ends', active(9.5, 50, 9.5), { state: 'fired', afterMs: 0 }],
  ['was true only for a moment', active(12, 15), { state: 'silent', afterMs: null }],
  ['fires before the fault', active(2, 50, 5), { state: 'false alarm', afterMs: null }],
  ['is always true, and fires later', active(2, 50, 22), { state: 'false alarm', afterMs: null }],
  ['is always true, but has a long "for"', active(0, 60), { state: 'false alarm', afterMs: null }],
  ['was true before the fault, and ended', active(2, 44), { state: 'silent', afterMs: null }],
  [
    'is always true because of absent(x) without any x',
    { ...active(0, 60, 30), missing: ['no metric x'] },
    { state: 'no data', afterMs: null },
  ],
  ['needs a metric that does not exist', { missing: ['no metric x'] }, { state: 'no data', afterMs: null }],
  ['has an expression with an error', { error: 'many-to-many' }, { state: 'no data', afterMs: null }],
  ['fires only in the warm-up', active(0, 0.5, 0), { state: 'silent', afterMs: null }],
  ['stays silent', {}, { state: 'silent', afterMs: null }],
])('an alert that %s', (_, alert, expected) => {
  expect(measure(alert)).toEqual(expected);
});

test.each([
  ['fires', active(12, 40, 22)],
  ['is always true', active(2, 60)],
])('an alert that %s in a run without a fault is a false alarm', (_, alert) => {
  expect(measure(alert, { hasFault: false }).state).toBe('false alarm');
});

test('an alert may come late, if no node was started meanwhile', () => {
  expect(measure(active(47, 50, 47), { hasRestart: false })).toEqual({ state: 'fired', afterMs: 37_000 });
});

test('counts alerts by state, and keeps their times and reasons', () => {
  const fold = measureAlerts();
  const alert = (name: string, fields: Partial<AlertEvent>) =>
    fold.add({
      type: 'event',
      timeNs: 60 * s,
      kind: 'alert',
      alert: name,
      forMs: 0,
      active: [],
      missing: [],
      ...fields,
    } as Event);
  alert('Wolf', { severity: 'critical', ...active(12, 50, 42) });
  alert('Broken', { error: 'many-to-many', missing: ['no metric x'] });
  expect(fold.result()).toEqual({
    fired: 0,
    falseAlarms: 1,
    withoutData: 1,
    rules: [
      {
        name: 'Wolf',
        severity: 'critical',
        forMs: 0,
        state: 'false alarm',
        afterMs: null,
        missing: [],
        active: [{ fromMs: 12_000, toMs: 50_000, firingMs: 42_000 }],
      },
      {
        name: 'Broken',
        forMs: 0,
        state: 'no data',
        afterMs: null,
        active: [],
        missing: ['no metric x', 'Prometheus cannot evaluate the rule: many-to-many'],
      },
    ],
  });
});
