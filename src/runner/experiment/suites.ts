/** The suites, and what each is for. An experiment lists the suites that it belongs to. */
export const suitePurposes = {
  core: 'The basic failures, in ZooKeeper mode and in KRaft mode: a killed leader, a lost quorum, a full disk, a slow network and too few replicas.',
  essentials:
    'The failures that a well-run cluster must survive, with your own settings, clients and limits. This is your night: "run" uses this suite if there is a project file.',
  operations:
    'Is this release safe for you? Everyday administration with a failure in the middle, in a cluster with a past: reassignments, a topic that is created again, new settings, a failed disk, and brokers that come and go.',
  smoke: 'A quick check before a merge: a killed broker, a controlled shutdown and a killed controller.',
  extended:
    'Tests for hours that Kafka itself behaves as predicted. It covers failures of brokers, controllers, ZooKeeper, networks, disks, zones, security, requests and services, and the replacement of nodes.',
  claims: 'Tests common claims about Kafka. The results depend only on the Kafka version.',
  upgrades: 'Rolling upgrades and migrations to KRaft, including rollbacks and failures along the way.',
  controls:
    'Tests kafka-chaos itself: it must detect deliberate data loss and duplicates, and report nothing for a healthy cluster.',
  requests: 'Drops, delays, repeats or rejects individual requests and responses, to test how clients retry.',
  'service-guarantees':
    'Tests whether a service that reads one topic and writes another loses or duplicates records.',
  'service-operations':
    'Failures that start in a service that reads one topic and writes another: deployments, a crash, a slow handler, a wrong permission or password, expired offsets, a missing topic, and outages of minutes.',
  clients: 'Failures that client libraries handle differently. The "clients" command runs this suite.',
  zones: 'Failures of a whole availability zone, with good and bad placement of replicas and controllers.',
  disks: 'Slow and stalled disks on brokers, controllers and ZooKeeper servers, and a stalled remote store.',
  replacements: 'Permanently replaces a failed broker, controller or ZooKeeper server with a new machine.',
  load: 'Failures in a busy cluster whose networks are limited: lost capacity, catch-up, replication throttles, reassignments and rolling restarts.',
  regions:
    'A standby cluster with MirrorMaker 2: a lost region, a cut link, a crash of MirrorMaker, and a planned move.',
  kubernetes:
    'Failures that are typical of Kubernetes: deleted and evicted pods, a drained node, rolling restarts, and DNS. Use it with --cluster.',
  'timeout-advice':
    'Tests a set of timeouts with the failures that they limit, and with pauses that they must tolerate. "recommend" prints the command.',
} as const;

export type Suite = keyof typeof suitePurposes;
export const suites = Object.keys(suitePurposes) as [Suite, ...Suite[]];
