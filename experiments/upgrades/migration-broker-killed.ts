import { migration, migrationPhases } from 'kafka-chaos';

export default migration({
  name: 'migration-broker-killed',
  shows:
    'Kills a broker in every phase of a migration and restarts it after 20 s. Checks that no acknowledged record is lost.',
  meanwhile: Object.fromEntries(
    migrationPhases.map((phase) => [
      phase,
      [
        { do: 'inject', fault: 'kill', target: { any: 1, of: 'broker' } },
        { do: 'wait', durationMs: 20_000 },
        { do: 'heal' },
      ],
    ]),
  ),
  maxOutageMs: 30_000,
});
