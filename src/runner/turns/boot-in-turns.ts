import type { Driver } from '../../model/cluster/driver.ts';
import type { TakeTurn, Turn } from '../../model/cluster/turn.ts';

export const bootTurn: Turn = { phases: [{ demand: 'busy', ms: 7_000, work: 'boot' }] };
export const removalTurn: Turn = { phases: [{ demand: 'busy', ms: 3_000, work: 'removal' }] };

/** @returns a driver that boots and removes clusters only when that disturbs no other run */
export const bootInTurns = (driver: Driver, takeTurn: TakeTurn): Driver => ({
  ...driver,
  takeTurn,
  async provide(request, report, signal) {
    await takeTurn(bootTurn);
    const cluster = await driver.provide(request, report, signal);
    return {
      ...cluster,
      async release(how) {
        await takeTurn(removalTurn);
        await cluster.release(how);
      },
    };
  },
});
