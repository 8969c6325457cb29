import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'brokers-restart',
  shows: 'Restarts the brokers one at a time with a controlled shutdown, as for a configuration change.',
  method: [{ do: 'restart-brokers' }],
});
