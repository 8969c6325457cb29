/** Any other library, in general words. What its requests do not show is assumed to be as in Java. */
import type { Library } from './library.ts';

const common = {
  'request.timeout.ms': ['the request timeout', 30_000],
  'socket.connection.setup.timeout.ms': ['the connection timeout', 10_000],
} as const;

export const other: Library = {
  title: 'your library',
  settings: {
    producer: {
      ...common,
      'transaction.timeout.ms': ['the transaction timeout', 60_000],
    },
    consumer: {
      ...common,
      'session.timeout.ms': ['the session timeout', 45_000],
      'heartbeat.interval.ms': ['the heartbeat interval', 3_000],
      'fetch.max.wait.ms': ['the maximum wait of a fetch', 500],
    },
  },
  hasWeakAcks: true,
  // A session that is short enough for this also suits a library that keeps its membership.
  recovery: { canLoseMembership: true },
  formatValue: (ms) => `${ms / 1_000} s`,
  spell: (name, value) => `${name} to ${value}`,
  remedies: {},
};
