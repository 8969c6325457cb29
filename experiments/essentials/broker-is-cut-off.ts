import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'broker-is-cut-off',
  shows:
    'Cuts off a broker that is also the group coordinator, until all clients have recovered. As if its machine were off, no packet gets a response, and your service cannot even connect.',
  suites: ['essentials', 'timeout-advice'],
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { isolate: 'group-coordinator', clients: true },
      with: { as: 'lost-packets' },
    },
    // Outlasts replica.lag.time.max.ms. After a shorter cut, a second outage of random length can follow.
    { do: 'wait', durationMs: 27_000 },
    untilClientsResume,
    { do: 'heal' },
  ],
  prediction: 'broker-death',
});
