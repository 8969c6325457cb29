import { describe, expect, test, vi } from 'vitest';
import { UsageError } from '../../../../src/base/errors.ts';
import { readFaultIn } from '../../../../src/jobs/upgrade/rehearsal/fault-in.ts';
import { migrationPhases } from '../../../../src/model/cluster/migration.ts';
import { duration } from '../../../../src/session/options/values.ts';

const read = (text: string) => readFaultIn(text, migrationPhases, (text) => duration(text, '--fault-in'));
const targetOf = (text: string) => {
  const [inject] = read(text).steps;
  return inject?.do === 'inject' && 'target' in inject ? inject.target : undefined;
};

describe('--fault-in', () => {
  test('injects a fault, waits and heals it', () => {
    expect(read('dual-write=kill:active-controller:20s')).toEqual({
      phase: 'dual-write',
      steps: [
        { do: 'inject', optional: false, fault: 'kill', target: 'active-controller', with: {} },
        { do: 'wait', durationMs: 20_000 },
        { do: 'heal' },
      ],
    });
  });

  test('waits ten seconds by default', () => {
    expect(read('copied=pause:broker-1').steps[1]).toEqual({ do: 'wait', durationMs: 10_000 });
    expect(read('copied=pause:broker-1:500ms').steps[1]).toEqual({ do: 'wait', durationMs: 500 });
    expect(read('copied=pause:broker-1:2.01s').steps[1]).toEqual({ do: 'wait', durationMs: 2_010 });
  });

  test.each(migrationPhases)('accepts phase %s', (phase) => {
    expect(read(`${phase}=kill:zookeeper-leader`).phase).toBe(phase);
  });

  test.each<[string, unknown]>([
    ['kill:active-controller', 'active-controller'],
    ['kill:standby-controller', 'standby-controller'],
    ['kill:zookeeper-follower', 'zookeeper-follower'],
    ['kill:group-coordinator', 'group-coordinator'],
    ['kill:broker', { any: 1, of: 'broker' }],
    ['kill:quorum', { any: 1, of: 'quorum' }],
    ['kill:broker-2', { node: 'broker-2' }],
    ['disk-full:controller-1', { node: 'controller-1' }],
    ['cut:controller/zookeeper', { between: { allOf: 'controller' }, and: { allOf: 'zookeeper' } }],
    ['cut:broker-1/active-controller', { between: { node: 'broker-1' }, and: 'active-controller' }],
    ['blackhole:clients/broker', { between: 'clients', and: { allOf: 'broker' } }],
  ])('reads the target of %s', (fault, target) => {
    expect(targetOf(`copied=${fault}`)).toEqual(target);
  });

  test.each<[string, RegExp]>([
    ['', /: use the format PHASE=FAULT:TARGET\[:DURATION\], such as brokers=kill:active-controller:20s$/],
    ['dual-write', /: use the format PHASE=FAULT:TARGET/],
    ['dual-write=kill', /: use the format PHASE=FAULT:TARGET/],
    ['kill:broker', /: use the format PHASE=FAULT:TARGET/],
    ['dual-write=kill:broker:10s:20s', /: use the format PHASE=FAULT:TARGET/],
    [
      'twice-write=kill:broker',
      /: there is no phase "twice-write"; the phases are controllers, migration-mode, .*, finalized$/,
    ],
    ['copied=meteorite:broker', /: there is no fault "meteorite"; "npm run chaos -- list faults" shows/],
    ['copied=kill:king', /: king is not a valid target for kill; use the format PHASE/],
    ['copied=kill:controller/zookeeper', /: controller\/zookeeper is not a valid target for kill/],
    ['copied=cut:broker-1', /: broker-1 is not a valid target for cut/],
    ['copied=cut:broker-1/', /: use the format PHASE/],
    ['copied=cut:broker-1/broker-2/broker-3', /: use the format PHASE/],
    ['copied=latency:broker/controller', /: latency needs parameters, which you cannot set with this option/],
    ['copied=kill:broker:0s', /: the fault must last longer than 0 s$/],
    ['copied=kill:broker:soon', /^--fault-in soon is not a duration such as 10s/],
  ])('refuses "%s" with one sentence', (text, sentence) => {
    expect(() => read(text)).toThrow(UsageError);
    expect(() => read(text)).toThrow(sentence);
    expect(() => read(text)).not.toThrow(/\n/);
    if (!text.endsWith('soon')) expect(() => read(text)).toThrow(`--fault-in ${text}: `);
  });

  test('reads the duration with the given function', () => {
    const readDurationText = vi.fn(() => 7);
    expect(readFaultIn('copied=kill:broker:1h', ['copied'], readDurationText).steps[1]).toEqual({
      do: 'wait',
      durationMs: 7,
    });
    expect(readDurationText).toHaveBeenCalledExactlyOnceWith('1h');
  });
});
