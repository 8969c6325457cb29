import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { findProject } from '../../../src/features/service/compose/find-project.ts';
import type { Original } from '../../../src/jobs/init/original.ts';
import { draftProject } from '../../../src/jobs/init/project-file.ts';

// Only Docker Compose can read a Compose file.
vi.mock('../../../src/features/service/compose/find-project.ts', () => ({
  findComposeFile: () => 'compose.yaml',
  findProject: vi.fn(),
}));

const zk = { KAFKA_ZOOKEEPER_CONNECT: 'zookeeper:2181' };
const combined = { KAFKA_CFG_PROCESS_ROLES: 'broker,controller' };

test.each<[string, Record<string, string>, Partial<Original>, string, string, taken: number]>([
  ['confluentinc/cp-kafka:7.5.0', zk, {}, '3.5.2', 'zk', 2],
  ['confluentinc/cp-server:6.2.1', zk, {}, '3.3.2', 'zk', 2],
  ['confluentinc/cp-kafka:8.0.0', {}, {}, '4.0.2', 'kraft', 2],
  ['apache/kafka:3.8.0', {}, {}, '3.8.0', 'kraft', 2],
  ['bitnamilegacy/kafka:3.6.1-debian-11-r0', combined, {}, '3.6.1', 'kraft', 2],
  ['wurstmeister/kafka:2.13-2.8.1', zk, {}, '3.3.2', 'zk', 2],
  ['apache/kafka:3.9.2', { KAFKA_ADVERTISED_LISTENERS: 'SSL://kafka:9093' }, {}, '3.9.2', 'kraft', 2],
  ['apache/kafka:latest', {}, {}, '4.4.0', 'kraft', 1],
  ['debezium/kafka:3.4', zk, {}, '3.9.2', 'zk', 1],
  ['redpandadata/redpanda:v24.1.1', {}, {}, '4.4.0', 'kraft', 0],
  ['confluentinc/cp-kafka:7.5.0', zk, { version: '4.1.2' }, '4.1.2', 'kraft', 0],
  ['apache/kafka:4.0.0', {}, { mode: 'zk' }, '3.9.2', 'zk', 0],
  ['apache/kafka:3.8.0', {}, { mode: 'zk', likelyVersion: '3.6' }, '3.6.2', 'zk', 0],
])(
  '%s with %j beside %j gives Kafka %s in %s mode',
  async (image, environment, known, kafka, mode, taken) => {
    const model = { services: { kafka: { image, environment } } };
    vi.mocked(findProject).mockResolvedValue({ file: 'compose.yaml', model });
    const original = { security: 'PLAINTEXT', ...known };
    const { files, notes } = await draftProject({ original, paths: {}, files: [], notes: [] });
    expect(parse(files[0]!.text)).toMatchObject({ kafka, mode, brokers: 3 });
    expect(notes.filter((note) => note.includes('your development file compose.yaml'))).toHaveLength(taken);
  },
);
