/**
 * Smoke: a few minutes before each merge. Nightly: every kind of failure once. Claims: statements about Kafka
 * that depend only on its version. Upgrades: with failures during them. Controls: planted errors are
 * detected. Clients: failures in which client libraries differ. Zones, disks, replacements, requests and pipelines: all experiments of their folders.
 */
export const suites = [
  'smoke',
  'nightly',
  'claims',
  'upgrades',
  'controls',
  'requests',
  'pipelines',
  'clients',
  'zones',
  'disks',
  'replacements',
] as const;
export type Suite = (typeof suites)[number];
