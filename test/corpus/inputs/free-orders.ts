import type { RecordFunctions } from 'kafka-chaos';

/** The service writes no invoice for an amount below 5. */
export default {
  create: ({ id, number }) => ({ value: JSON.stringify({ id, amount: number % 10 }) }),
  leavesOut: ({ number }) => number % 10 < 5,
} satisfies RecordFunctions;
