/** origin.json: when `init` made its copies, and what Kafka's own file formats cannot say. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { readGapSentences } from '../../base/compatibility/sentences.ts';
import { UsageError } from '../../base/errors.ts';
import { gapSchema } from '../../base/gap.ts';
import { readTextFile } from '../../base/text/read-text-file.ts';
import { clusterStateSchema } from './cluster-state.ts';
import { nodePoolSchema } from './strimzi/kafka.ts';
import { maxTopicsMegabytes } from './topics-file.ts';

export const originName = 'origin.json';
export const originVersion = 'kafka-chaos/origin/1';

const text = z.string().optional();

const originSchema = z.object({
  schema: z.literal(originVersion),
  /** The name of the file from which the client settings were copied. */
  clientFile: text,
  /** The parts of that file that the copy lacks. */
  unreadOfClients: z.array(gapSchema).readonly().optional(),
  /** By file name. */
  copies: z.record(z.string(), z.object({ readAt: z.iso.datetime(), checksum: z.string() })),
  cluster: z.object({
    id: text,
    /** Such as Redpanda. */
    otherService: text,
    version: text,
    mode: z.enum(['zk', 'kraft', 'kraft-combined']).optional(),
    security: text,
    /** By the id of each running broker. */
    racks: z.record(z.string(), z.string().nullable()),
    voters: z.int().optional(),
    /** The ids of the voters that are also brokers. */
    combined: z.array(z.string()),
    pools: z.array(nodePoolSchema).optional(),
    hasLogsInTmp: z.boolean(),
    /** Of the broker that has the most; missing if no broker has several. */
    logDirectories: z.int().optional(),
  }),
  state: clusterStateSchema.optional(),
  /** Their settings could not be read. */
  unreadTopics: z.array(z.string()),
  notChecked: z.array(gapSchema),
});
export type CopyOrigin = z.output<typeof originSchema>;

/** @throws UsageError if the file is damaged */
export function readOrigin(folder: string): CopyOrigin | undefined {
  const path = join(folder, originName);
  if (!existsSync(path)) return undefined;
  try {
    return originSchema.parse(readGapSentences(JSON.parse(readTextFile(path))));
  } catch (cause) {
    throw new UsageError(
      `${path} is damaged, or from a newer kafka-chaos; delete it, and run "init --refresh" with the address of a broker`,
      { cause },
    );
  }
}

/** @returns undefined unless `init` has written this file */
export function findOrigin(path: string | undefined): CopyOrigin | undefined {
  const origin = path === undefined ? undefined : readOrigin(dirname(path));
  return origin?.copies[basename(path!)] && origin;
}

/** Editors and Git change white space without being asked. */
export const computeChecksum = (content: string): string =>
  createHash('sha256').update(content.trim().replaceAll(/\s+/g, ' ')).digest('hex');

export const readChecksum = (path: string): string =>
  computeChecksum(
    readTextFile(path, { allowLatin1: true, allowEmpty: true, maxMegabytes: maxTopicsMegabytes }),
  );
