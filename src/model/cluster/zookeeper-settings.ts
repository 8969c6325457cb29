/**
 * The settings of ZooKeeper 3.8, from its Administrator's Guide and its source, because no command lists
 * them.
 */

/** Names in the guide that the server ignores, and those that it reads. */
const renamed: Readonly<Record<string, string>> = {
  maxTimeToWaitForEpoch: 'leader.maxTimeToWaitForEpoch',
  requestThrottleLimit: 'request_throttle_max_requests',
  requestThrottleStallTime: 'request_throttle_stall_time',
  requestThrottleDropStale: 'request_throttle_drop_stale',
  requestStaleLatencyCheck: 'request_stale_latency_check',
  requestStaleConnectionCheck: 'request_stale_connection_check',
  advancedFlowControlEnabled: 'netty.advancedFlowControl.enabled',
  'forward.learner.requests.to.commit.processor.disabled':
    'forward_learner_requests_to_commit_processor_disabled',
  connectionMaxTokens: 'connection_throttle_tokens',
  connectionTokenFillTime: 'connection_throttle_fill_time',
  connectionTokenFillCount: 'connection_throttle_fill_count',
  connectionFreezeTime: 'connection_throttle_freeze_time',
  connectionDropIncrease: 'connection_throttle_drop_increase',
  connectionDropDecrease: 'connection_throttle_drop_decrease',
  connectionDecreaseRatio: 'connection_throttle_decrease_ratio',
  throttledOpWaitTime: 'throttled_op_wait_time',
};

const keys = new Set([
  ...Object.values(renamed),
  ...`
  clientPort clientPortAddress secureClientPort secureClientPortAddress observerMasterPort dataDir
  dataLogDir tickTime initLimit syncLimit connectToLearnerMasterLimit leaderServes electionAlg
  reconfigEnabled standaloneEnabled skipACL quorumListenOnAllIPs multiAddress.enabled
  multiAddress.reachabilityCheckTimeoutMs multiAddress.reachabilityCheckEnabled peerType
  localSessionsEnabled localSessionsUpgradingEnabled globalOutstandingLimit preAllocSize snapCount
  commitLogCount snapSizeLimitInKb txnLogSizeLimitInKb maxCnxns maxClientCnxns minSessionTimeout
  maxSessionTimeout fsync.warningthresholdms syncEnabled autopurge.snapRetainCount autopurge.purgeInterval
  extendedTypesEnabled watchManagerName watcherCleanThreadsNum watcherCleanThreshold
  watcherCleanIntervalInSeconds maxInProcessingDeadWatchers bitHashCacheSize
  fastleader.minNotificationInterval fastleader.maxNotificationInterval forceSync 4lw.commands.whitelist
  tcpKeepAlive electionPortBindRetry flushDelay maxWriteQueuePollTime maxBatchSize learner.asyncSending
  learner.closeSocketAsync leader.closeSocketAsync serverCnxnFactory nio.numSelectorThreads
  nio.numWorkerThreads commitProcessor.numWorkerThreads nio.sessionlessCnxnTimeout nio.shutdownTimeout
  snapshot.compression.method snapshot.trust.empty audit.enable metricsProvider.className
  metricsProvider.httpPort admin.enableServer admin.serverAddress admin.serverPort admin.idleTimeout
  admin.commandURL digest.enabled connection_throttle_global_session_weight
  connection_throttle_local_session_weight connection_throttle_renew_session_weight clientTcpKeepAlive
  enforce.auth.enabled enforce.auth.schemes sessionRequireClientSASLAuth
  `
    .trim()
    .split(/\s+/),
]);

/**
 * Whether the configuration file can have a setting. Settings of one ensemble member end with its number,
 * such as `server.4`.
 */
export function isZooKeeperKey(key: string): boolean {
  return keys.has(getServerKey(key)) || /^(server|group|weight)\.\d+$/.test(key);
}

/** The name under which the server reads a setting. */
export const getServerKey = (key: string): string => renamed[key] ?? key;
