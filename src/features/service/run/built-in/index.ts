/** The built-in services. A new one needs a program and an entry here. */

import { randomInt } from 'node:crypto';
import { extname, join } from 'node:path';
import { formatCommand } from '../../../../base/format-command.ts';
import { programName } from '../../../../base/program-name.ts';
import type { Say } from '../../../../base/say.ts';
import { javaProgram } from '../../../../drivers/java/java-program.ts';
import type { BuiltProgram } from '../../../../model/cluster/built-program.ts';
import type { List } from '../../../../session/extension.ts';
import type { Guarantee } from '../../events.ts';

const kafkajsProgram = join(import.meta.dirname, `kafkajs-program${extname(import.meta.filename)}`);
const librdkafkaProgram = join(import.meta.dirname, `librdkafka-program${extname(import.meta.filename)}`);

/** A mirrored topic begins with the name of its source cluster. */
const nameMirrored = (input: string) => `kafka-chaos-mirror.${input}`;

export const builtInServices = [
  defineBuiltInService({
    name: 'streams',
    summary: 'Kafka Streams with its default guarantee, at_least_once',
    promises: 'at-least-once',
    client: 'java',
    findProgram: javaProgram('Streams', 'at_least_once'),
  }),
  defineBuiltInService({
    name: 'streams-exactly-once',
    summary: 'Kafka Streams with exactly_once_v2',
    promises: 'exactly-once',
    client: 'java',
    findProgram: javaProgram('Streams', 'exactly_once_v2'),
  }),
  // Kafka's only connector from a topic to a topic is that of MirrorMaker 2, which here mirrors within one
  // cluster.
  defineBuiltInService({
    name: 'connect',
    summary: 'a Kafka Connect worker with exactly.once.source.support, running a source connector',
    promises: 'exactly-once',
    client: 'java',
    findProgram: javaProgram('Connect', 'worker'),
    nameOutput: nameMirrored,
  }),
  defineBuiltInService({
    name: 'mirror-maker',
    summary: 'MirrorMaker 2 as a dedicated process, without transactions',
    promises: 'at-least-once',
    client: 'java',
    findProgram: javaProgram('Connect', 'mirror-maker'),
    nameOutput: nameMirrored,
  }),
  defineBuiltInService({
    name: 'java-loop',
    summary: 'a loop with the Java client: poll, send, flush, commit',
    promises: 'at-least-once',
    client: 'java',
    findProgram: javaProgram('Loop', 'plain'),
  }),
  defineBuiltInService({
    name: 'java-transactions',
    summary: 'a loop with the Java client that commits output records and offsets in one transaction',
    promises: 'exactly-once',
    client: 'java',
    findProgram: javaProgram('Loop', 'transactions'),
  }),
  defineBuiltInService({
    name: 'kafkajs-loop',
    summary: 'a loop with kafkajs: eachBatch, send, and automatic offset commits',
    promises: 'at-least-once',
    client: 'kafkajs',
    findProgram: async () => ({ command: [process.execPath, kafkajsProgram, 'plain'] }),
  }),
  defineBuiltInService({
    name: 'kafkajs-transactions',
    summary: 'a loop with kafkajs that commits output records and offsets in one transaction',
    promises: 'exactly-once',
    client: 'kafkajs',
    findProgram: async () => ({ command: [process.execPath, kafkajsProgram, 'transactions'] }),
  }),
  defineBuiltInService({
    name: 'librdkafka-transactions',
    summary: 'a loop with librdkafka that commits output records and offsets in one transaction',
    promises: 'exactly-once',
    client: 'librdkafka',
    findProgram: async () => ({ command: [process.execPath, librdkafkaProgram] }),
  }),
] as const;

type BuiltInServiceName = (typeof builtInServices)[number]['name'];
export const builtInServiceNames = builtInServices.map(({ name }) => name) as [
  BuiltInServiceName,
  ...BuiltInServiceName[],
];

export const findBuiltInService = (name: BuiltInServiceName): BuiltInService =>
  builtInServices.find((each) => each.name === name)!;

export const serviceList: List = {
  hit: { label: 'built-in service, for --built-in-service', weight: 0.3 },
  entries: async () =>
    builtInServices.map(({ name, summary, promises }) => ({
      name,
      summary,
      details: () => [
        ['Guarantee', promises],
        ['Run it', `${programName} run --suite service-guarantees --built-in-service ${name}`],
      ],
    })),
};

/**
 * A service that comes with kafka-chaos. It is a command like that of any user, and copies one topic to
 * another.
 */
export interface BuiltInService<Name extends string = string> {
  name: Name;
  /** One line for `kafka-chaos list services`. */
  summary: string;
  promises: Guarantee;
  /** The client library that it uses, which decides the settings that it accepts. */
  client: 'java' | 'kafkajs' | 'librdkafka';
  /** Builds it, if that is needed. Its topics have new names. */
  prepare(
    say: Say,
  ): Promise<Pick<BuiltProgram, 'containers'> & { command: string; input: string[]; output: string }>;
}

function defineBuiltInService<const Name extends string>({
  findProgram,
  nameOutput = (input) => input.replace(/input$/, 'output'),
  ...about
}: Omit<BuiltInService<Name>, 'prepare'> & {
  /** The program with its arguments. */
  findProgram(say: Say): Promise<BuiltProgram>;
  nameOutput?(input: string): string;
}): BuiltInService<Name> {
  return {
    ...about,
    async prepare(say) {
      const { command, containers } = await findProgram(say);
      const input = `kafka-chaos-${randomInt(1e9)}-input`;
      return {
        command: `exec ${formatCommand(command)}`,
        containers,
        input: [input],
        output: nameOutput(input),
      };
    },
  };
}
