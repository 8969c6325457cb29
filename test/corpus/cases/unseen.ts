/** The services of everyday.ts with the mistakes of ../everyday/unseen-mistakes.ts. */
import type { Cases } from '../case.ts';
import { ofInvoiceLines, ofLatestOrders, ofOrderTotals } from '../everyday/unseen-mistakes.ts';
import { invoiceLines, isStuck, latestOrders, loses, orderTotals, plant } from './everyday.ts';

export const unseen: Cases = {
  ...plant(latestOrders, ofLatestOrders, {
    'never-resumes': isStuck('store-is-away', 'stopped-fetching'),
    'assigns-partitions-once': {
      ...isStuck('partitions-are-added'),
      miss: 'Its only run restarted the service. It was not tried with the wait for the metadata refresh.',
    },
    'compares-whole-seconds': {
      ...loses('service-is-deployed'),
      miss: 'It loses updates without any fault, so the warm-up ends the run and says so.',
    },
  }),

  ...plant(orderTotals, ofOrderTotals, {
    'retries-rejected-value': {
      ...isStuck('records-are-unusual'),
      miss: 'No experiment writes a number that is out of range.',
    },
    'drops-rest-of-batch': loses('record-is-invalid', 'invalid-record'),
  }),

  ...plant(invoiceLines, ofInvoiceLines, {
    'never-flushes': {
      ...loses('service-dies-before-output', 'early-commit'),
      // Its log lacks the outputs that Kafka has written but not yet acknowledged.
      isAudited: false,
    },
    'waits-for-full-batch': {
      ...isStuck('service-restarts-at-rest'),
      miss: 'No experiment pauses the inputs for as long as a service may wait.',
    },
    // It promises only at-least-once processing.
    'commits-last-offset': { experiment: 'service-is-deployed', causes: ['commit-too-low'] },
    'discards-first-poll': {
      ...loses('service-is-deployed', 'skipped-record'),
      race: 'The poll that gets the partitions must have time left to fetch records.',
    },
    'reorders-on-retry': {
      experiment: 'not-enough-replicas',
      broken: ['in-order'],
      miss: 'Two requests with the same key must be in flight, and only the first must fail.',
    },
  }),
};
