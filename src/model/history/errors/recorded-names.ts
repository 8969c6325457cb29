import { getSystemErrorMap } from 'node:util';
import { kafkaErrors, splitNames } from './kafka-errors.ts';

/** What a client runs on. The probe, the load, kafkajs and platformatic run on Node.js. */
export type ErrorSource = 'node' | 'java' | 'librdkafka';

const ofEveryClient = [
  ...kafkaErrors,
  ...splitNames('CLIENT_TIMEOUT CLIENT_CRASHED PROGRAM_ENDED UNANSWERED UNNAMED'),
];

/** Our own names in client-errors.ts, and the errors of JavaScript and of the libraries that it passes on. */
const ofNodeClients = splitNames(`
  CONNECTION_CLOSED CONNECTION_FAILED NOT_CONNECTED LEADER_UNKNOWN_TO_CLIENT TLS_REQUIRED ENOTFOUND Error
  TypeError RangeError AbortError TimeoutError AggregateError ABORT_ERR PLT_KFK_AUTHENTICATION
  PLT_KFK_MULTIPLE PLT_KFK_NETWORK PLT_KFK_OUT_OF_BOUNDS PLT_KFK_PROTOCOL PLT_KFK_RESPONSE PLT_KFK_TIMEOUT
  PLT_KFK_UNEXPECTED_CORRELATION_ID PLT_KFK_UNFINISHED_WRITE_BUFFER PLT_KFK_UNSUPPORTED
  PLT_KFK_UNSUPPORTED_API PLT_KFK_UNSUPPORTED_COMPRESSION PLT_KFK_UNSUPPORTED_FORMAT PLT_KFK_USER
  KAFKAJS_UNKNOWN_ERROR_CODE KafkaJSError KafkaJSNonRetriableError KafkaJSProtocolError
  KafkaJSNumberOfRetriesExceeded KafkaJSMetadataNotLoaded KafkaJSTopicMetadataNotLoaded
  KafkaJSServerDoesNotSupportApiKey KafkaJSGroupCoordinatorNotFound KafkaJSNotImplemented KafkaJSTimeout
  KafkaJSLockTimeout KafkaJSInvariantViolation KafkaJSAggregateError KafkaJSNoBrokerAvailableError
`);

/** OpenSSL's reasons to reject a certificate. */
const ofCertificates = splitNames(`
  CERT_HAS_EXPIRED CERT_NOT_YET_VALID CERT_SIGNATURE_FAILURE CERT_REVOKED CERT_UNTRUSTED CERT_REJECTED
  CERT_CHAIN_TOO_LONG DEPTH_ZERO_SELF_SIGNED_CERT SELF_SIGNED_CERT_IN_CHAIN UNABLE_TO_GET_ISSUER_CERT
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY UNABLE_TO_VERIFY_LEAF_SIGNATURE UNABLE_TO_DECRYPT_CERT_SIGNATURE
  UNABLE_TO_DECODE_ISSUER_PUBLIC_KEY ERROR_IN_CERT_NOT_BEFORE_FIELD ERROR_IN_CERT_NOT_AFTER_FIELD INVALID_CA
  INVALID_PURPOSE PATH_LENGTH_EXCEEDED HOSTNAME_MISMATCH UNSPECIFIED
`);

/** The exceptions of a Java producer that no broker sends. `KAFKA` is `KafkaException`. */
const ofJava = splitNames(`
  EXPIRED KAFKA API AUTHENTICATION AUTHORIZATION SSL_AUTHENTICATION DISCONNECT INTERRUPT INTERRUPTED
  SERIALIZATION TRANSACTION_ABORTED ILLEGAL_ARGUMENT NULL_POINTER RUNTIME
`);

/** librdkafka's local errors that a producer can get, without the prefix `ERR__`. */
const ofLibrdkafka = splitNames(`
  BAD_MSG BAD_COMPRESSION DESTROY DESTROY_BROKER FAIL TRANSPORT CRIT_SYS_RESOURCE RESOLVE UNKNOWN_PARTITION
  UNKNOWN_TOPIC ALL_BROKERS_DOWN INVALID_ARG TIMED_OUT TIMED_OUT_QUEUE QUEUE_FULL ISR_INSUFF SSL STATE
  CONFLICT NOT_IMPLEMENTED AUTHENTICATION OUTDATED UNSUPPORTED_FEATURE UNDERFLOW RETRY PURGE_QUEUE
  PURGE_INFLIGHT FATAL INCONSISTENT GAPLESS_GUARANTEE UNKNOWN_BROKER FENCED INVALID_DIFFERENT_RECORD
`);

const ofSystem = Array.from(getSystemErrorMap().values(), ([name]) => name);

export const recordedNames: Readonly<Record<ErrorSource, readonly string[]>> = {
  node: [...ofEveryClient, ...ofNodeClients, ...ofCertificates, ...ofSystem],
  java: [...ofEveryClient, ...ofJava],
  librdkafka: [...ofEveryClient, ...ofLibrdkafka],
};

/** Any change of a leader or loss of a connection can cause them for a moment, but only in some runs. */
export const failoverErrors: readonly string[] = splitNames(`
  NOT_LEADER_OR_FOLLOWER LEADER_NOT_AVAILABLE UNKNOWN_TOPIC_OR_PARTITION REQUEST_TIMED_OUT
  NOT_ENOUGH_REPLICAS_AFTER_APPEND LEADER_UNKNOWN_TO_CLIENT CLIENT_TIMEOUT UNANSWERED CONNECTION_CLOSED
  CONNECTION_FAILED NOT_CONNECTED ECONNREFUSED ECONNRESET EPIPE Error
`);

/** A broker returns them only to consumers. */
export const consumerErrors: readonly string[] = splitNames(`
  OFFSET_OUT_OF_RANGE REBALANCE_IN_PROGRESS ILLEGAL_GENERATION UNKNOWN_MEMBER_ID MEMBER_ID_REQUIRED
  FENCED_INSTANCE_ID FENCED_MEMBER_EPOCH STALE_MEMBER_EPOCH INCONSISTENT_GROUP_PROTOCOL INVALID_SESSION_TIMEOUT
  GROUP_AUTHORIZATION_FAILED GROUP_MAX_SIZE_REACHED UNSTABLE_OFFSET_COMMIT OFFSET_METADATA_TOO_LARGE
`);

/** Names that cannot be listed: the codes of errors that a library does not know, and those of Node.js. */
export const recordedPatterns: Readonly<Partial<Record<ErrorSource, RegExp>>> = {
  node: /^(ERROR_\d+|ERR_(SSL|OSSL|TLS|SOCKET|STREAM|BUFFER|INVALID_ARG|INTERNAL)_\w+|ERR_OUT_OF_RANGE)$/,
  librdkafka: /^-?\d+$/,
};
