import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'client-crashes',
  shows:
    'Kills the consumer of each client library, and starts it again. The new consumer waits until the session of the old one expires.',
  method: [{ do: 'inject', fault: 'kill-consumer' }, { do: 'heal' }, untilClientsResume],
  recoveryMs: 1_000,
});
