/**
 * What client libraries say in their logs about their own waiting. An application may wrap the lines, such as
 * in JSON.
 */

export interface LoggedWait {
  cause: 'answer' | 'retries';
  /** How long, in ms; null if the line does not say it. */
  ms: number | null;
  /** Whether the wait begins with the line. Otherwise, it ends there. */
  isAhead: boolean;
  /** The setting that decides how long, by its name in the library, and its value if the line has it. */
  setting: string;
  value: number | null;
}

const signs: readonly (Pick<LoggedWait, 'cause' | 'isAhead' | 'setting'> & { line: RegExp })[] = [
  // kafkajs
  {
    line: /Request \w+\(key: \d+, version: \d+\) timed out/,
    cause: 'answer',
    isAhead: false,
    setting: 'requestTimeout',
  },
  // Also kafkajs. It changes the time at random by a fifth, and doubles it with each retry.
  {
    line: /\\?"retryTime\\?": ?(?<ms>\d+)|Restarting the consumer in (?<restart>\d+)ms/,
    cause: 'retries',
    isAhead: true,
    setting: 'initialRetryTime',
  },
  // Java
  {
    line: /elapsed time since send: (?<ms>\d+)ms.*request timeout: (?<value>\d+)ms/,
    cause: 'answer',
    isAhead: false,
    setting: 'request.timeout.ms',
  },
  // librdkafka
  {
    line: /Timed out \w+ in flight \(after (?<ms>\d+)ms/,
    cause: 'answer',
    isAhead: false,
    setting: 'socket.timeout.ms',
  },
  // kafka-python
  {
    line: /timed out after (?<value>\d+) ms\. Closing connection/,
    cause: 'answer',
    isAhead: false,
    setting: 'request_timeout_ms',
  },
  // franz-go. It logs a fetch that timed out at the level Info, and other requests only at the level Debug.
  {
    line: /(load during source backoff: |read from broker errored, killing connection.*)read tcp .*i\/o timeout/,
    cause: 'answer',
    isAhead: false,
    setting: 'RequestTimeoutOverhead',
  },
  // sarama
  {
    line: /(state change to \[closing\] because|error processing FetchRequest:|Failed to read ApiVersionsResponse .*:) read tcp .*i\/o timeout/,
    cause: 'answer',
    isAhead: false,
    setting: 'Net.ReadTimeout',
  },
  {
    line: /Failed to connect to broker \S+ dial tcp .*i\/o timeout/,
    cause: 'answer',
    isAhead: false,
    setting: 'Net.DialTimeout',
  },
  // kafka-go
  {
    line: /error writing messages to .*\.Produce: (read tcp .*i\/o timeout|context deadline exceeded)/,
    cause: 'answer',
    isAhead: false,
    setting: 'WriteTimeout',
  },
];

const toNumber = (text: string | undefined) => (text === undefined ? null : Number(text));

/** A line can have both: how a wait has ended, and when the client tries again. */
export function readLoggedWaits(line: string): LoggedWait[] {
  return signs.flatMap(({ line: sign, ...wait }) => {
    const match = sign.exec(line);
    if (match === null) return [];
    const groups = match.groups ?? {};
    const value = toNumber(groups.value);
    const ms = toNumber(groups.ms ?? groups.restart ?? groups.value);
    // A shorter wait ended for another reason, such as a closed connection.
    return ms !== null && value !== null && ms < value ? [] : [{ ...wait, ms, value }];
  });
}
