import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { getRunSchema, type Run, serializeRun } from '../../../src/judge/formats/run-json.ts';
import { measureHistory } from '../../../src/judge/numbers/measure-history.ts';
import { healed, injected, inTime, phase, steady } from '../../model/history/literals.ts';

const history = inTime(
  steady(0, 1000),
  phase(1000, 'fault'),
  injected(1000),
  steady(3000, 5000),
  healed(4000),
  phase(5100, 'final-read'),
  phase(5200, 'end'),
);

async function run(): Promise<Run> {
  const { isComplete: _, ...measured } = await measureHistory(history, {
    intervalMs: 20,
    applications: [{ client: 'java', intervalMs: 100 }],
  });
  return {
    schema: 'kafka-chaos/run/4',
    experiment: 'kill-leader',
    mode: 'kraft',
    kafkaVersion: '3.9.2',
    client: 'kafkajs',
    workload: {
      intervalMs: 20,
      partitions: 1,
      acks: 'all',
      probeTimeoutMs: 2_000,
      isolation: 'committed',
      applications: [{ client: 'java', intervalMs: 100, acks: 'all' }],
    },
    seed: 1,
    startedAt: new Date(0).toISOString(),
    outcome: 'passed',
    cluster: {
      bootMs: 3300,
      usedBy: [],
      nodes: [{ name: 'broker-1', id: 1, roles: ['broker'] }],
      images: { kafka: 'kafka-chaos/kafka:3.9.2' },
      effectiveConfig: { 'broker-1': { 'broker.session.timeout.ms': '9000' } },
    },
    predicted: null,
    expectations: [],
    ...measured,
    harness: { ...measured.harness, version: '0.1.0', node: process.version },
  };
}

interface JsonSchema {
  type?: string;
  description?: string;
  properties?: Record<string, JsonSchema>;
  items?: JsonSchema;
  anyOf?: JsonSchema[];
}

/** Creates the text of docs/run.schema.json. It allows unknown fields, which later versions may add. */
function serializeRunSchema(): string {
  const schema = z.toJSONSchema(getRunSchema(), { io: 'input', target: 'draft-2020-12' });
  return `${JSON.stringify({ ...schema, title: 'kafka-chaos run.json' }, null, 2)}\n`;
}

const schema: JsonSchema = JSON.parse(serializeRunSchema());

/** Lists all fields of a JSON Schema by path. `[]` is an element of an array. */
function listFields(schema: JsonSchema, path: string[] = []): { path: string; field: JsonSchema }[] {
  const alternatives = schema.anyOf ?? [];
  return [
    ...(path.length === 0 ? [] : [{ path: path.join('.'), field: schema }]),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, each]) => listFields(each, [...path, name])),
    ...(schema.items === undefined ? [] : listFields(schema.items, [...path, '[]'])),
    ...alternatives.flatMap((each) => listFields(each, path)),
  ];
}

describe('run.json', () => {
  it('matches the published JSON Schema (update it with npm run test:unit -- --update)', async () => {
    await expect(serializeRunSchema()).toMatchFileSnapshot('../../../docs/run.schema.json');
  });

  it('describes the unit of every time', () => {
    const times = listFields(schema).filter(({ path }) => /(Ms|\.p50|\.p99|\.max)$/.test(path));
    const described = new Set(
      times.filter(({ field }) => /\bin ms\b/.test(field.description ?? '')).map(({ path }) => path),
    );
    expect(times.length).toBeGreaterThan(30);
    expect(
      times.map(({ path }) => path).filter((path) => path !== 'latencyMs' && !described.has(path)),
    ).toEqual([]);
  });

  it('is the same after writing and reading', async () => {
    const written = await run();
    expect(getRunSchema().parse(JSON.parse(serializeRun(written)))).toEqual(written);
  });

  it('is readable without newer measures, which are unknown then', async () => {
    const { heap: _, trials, replication, ...others } = await run();
    const { isrShrinks, ...older } = replication;
    expect(getRunSchema().parse({ ...others, replication: older })).toMatchObject({
      heap: null,
      trials: null,
      replication: { isrShrinks: null },
    });
  });

  it('is never written if it does not match the schema', async () => {
    const wrong = { ...(await run()), durationMs: -1 };
    expect(() => serializeRun(wrong)).toThrow('durationMs');
  });
});
