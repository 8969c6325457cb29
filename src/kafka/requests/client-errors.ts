/** Translates errors of client libraries to Kafka's error names, or to own names without a response. */

import type { OperationError } from '../../model/history/entry.ts';
import { platformatic } from './libraries.ts';

type LibraryError = Error & {
  code?: number | string;
  cause?: unknown;
  /** Of kafkajs. */
  type?: string;
  /** Of @platformatic/kafka. */
  hasStaleMetadata?: boolean;
};

const kafkajsNames: Readonly<Record<string, string>> = {
  KafkaJSRequestTimeoutError: 'CLIENT_TIMEOUT',
  KafkaJSConnectionClosedError: 'CONNECTION_CLOSED',
  KafkaJSBrokerNotFound: 'LEADER_UNKNOWN_TO_CLIENT',
  KafkaJSSASLAuthenticationError: 'SASL_AUTHENTICATION_FAILED',
};

export const nameErrorCode = (code: number): string =>
  platformatic.protocolErrorsCodesById[code] ?? `ERROR_${code}`;

/** After its last retry kafkajs throws an error whose cause is the real one. */
export function kafkajsError(thrown: unknown): OperationError {
  const { name, message, type, code, cause } = thrown as LibraryError;
  if (cause instanceof Error) return kafkajsError(cause);
  // kafkajs uses outdated names, such as NOT_LEADER_FOR_PARTITION.
  if (type !== undefined && typeof code === 'number') {
    return { name: platformatic.protocolErrorsCodesById[code] ?? type, code };
  }
  if (name === 'KafkaJSConnectionError')
    return { name: typeof code === 'string' ? code : 'CONNECTION_FAILED' };
  // kafkajs has no error class for this case. Nothing was sent.
  if (message === 'Broker not connected') return { name: 'NOT_CONNECTED' };
  return { name: kafkajsNames[name] ?? name };
}

/** @platformatic/kafka throws nested lists with one error for each attempt; the last error counts. */
export function platformaticError(thrown: Error): OperationError {
  const last = thrown instanceof AggregateError ? thrown.errors.at(-1) : undefined;
  if (last instanceof Error) return platformaticError(last);
  if (thrown instanceof platformatic.ProtocolError)
    return { name: thrown.apiId as string, code: thrown.apiCode as number };
  const { name, message, code, cause, hasStaleMetadata } = thrown as LibraryError;
  if (hasStaleMetadata === true) return { name: 'LEADER_UNKNOWN_TO_CLIENT' };
  const systemCode = (cause as LibraryError | undefined)?.code;
  // The library wraps errors of TLS and logins in its own.
  if (String(systemCode).startsWith('PLT_')) return platformaticError(cause as Error);
  if (typeof systemCode === 'string') return { name: systemCode };
  if (/timed out/i.test(message)) return { name: 'CLIENT_TIMEOUT' };
  if (/requires TLS/.test(message)) return { name: 'TLS_REQUIRED' };
  if (/connection closed/i.test(message)) return { name: 'CONNECTION_CLOSED' };
  return { name: code === undefined ? name : String(code) };
}

/**
 * The library throws the whole response if one part of it has an error, such as "no leader". This returns the
 * response.
 */
export function getResponse<Response>(error: unknown): Response {
  if (!(error instanceof platformatic.ResponseError) || error.response === undefined) throw error;
  return error.response as Response;
}
