import { migration, migrationPhases } from 'kafka-chaos';

export default migration({
  name: 'migration-controller-killed',
  shows:
    'Kills the active controller in every phase of a migration and restarts it after 10 s. The next controller continues the migration.',
  meanwhile: Object.fromEntries(
    migrationPhases.map((phase) => [
      phase,
      [
        { do: 'inject', fault: 'kill', target: 'active-controller' },
        { do: 'wait', durationMs: 10_000 },
        { do: 'heal' },
      ],
    ]),
  ),
  maxOutageMs: 5_000,
});
