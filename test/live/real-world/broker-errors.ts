import type { KafkaProcesses } from './kafka-process.ts';

/** Brokers log errors of these parts by themselves when another broker stops or starts. No request of a client passes through them. */
const betweenBrokers = /NOTHINGYET/;

/** The errors that the brokers have logged, and the warnings about requests that they could not parse, each with its stack trace. */
export function listBrokerErrors({ brokers }: KafkaProcesses): string[] {
  return brokers.flatMap(({ id, readLog }) =>
    readLog()
      .split(/^(?=\[\d{4}-)/m)
      .filter((entry) =>
        /^\[.*?\] (ERROR|FATAL) |InvalidRequestException|UnsupportedVersionException/.test(entry),
      )
      .filter((entry) => !betweenBrokers.test(entry))
      .map((entry) => `broker ${id}: ${entry.slice(0, 500)}`),
  );
}
