import { beforeEach, describe, expect, test } from 'vitest';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology, getPort } from '../../../src/model/cluster/topology.ts';
import { findStepKind, type Step } from '../../../src/runner/method.ts';

const java = { ran: [] as string[], answer: { exitCode: 0 as number | null, printed: '' } };
const written: Record<string, string>[] = [];

const topology = createTopology('kraft', defaultSizes);
const controller = topology.nodes.find(({ name }) => name === 'controller-2')!;
const cluster = {
  topology,
  java: {
    dataDirectory: '/var/lib/kafka/data',
    async run(
      node: { name: string },
      mainClass: string,
      args: readonly string[],
      files?: Record<string, string>,
    ) {
      java.ran.push([node.name, mainClass, ...args].join(' '));
      if (files !== undefined) written.push(files);
      return java.answer;
    },
  },
};

/** Executes a step and returns what it reports. */
async function execute(step: Step, hasController = true): Promise<unknown[]> {
  const trials: unknown[] = [];
  const stage = {
    cluster,
    view: { activeController: async () => (hasController ? controller : undefined) },
    emit: ({ kind: _, ...trial }: { kind: string }) => trials.push(trial),
  };
  await findStepKind(step).execute!(step, stage as never, undefined as never);
  return trials;
}

beforeEach(() => {
  java.ran = [];
  java.answer = { exitCode: 0, printed: '' };
  written.length = 0;
});

const setting = (key: string) =>
  `<li><h4><a id="${key}"></a></h4><table><tr><th>Default:</th><td>1</td></tr></table>`;

test('try-settings finds settings in the documentation that Kafka prints', async () => {
  java.answer.printed = setting('a.known') + setting('another.known');
  expect(await execute({ do: 'try-settings', keys: ['a.known', 'no.such'] })).toEqual([
    { what: 'a.known', works: true, found: 'it is documented' },
    { what: 'no.such', works: false, found: 'neither brokers nor controllers have this setting' },
  ]);
});

test('try-settings fails if Kafka prints no documentation', async () => {
  java.answer.printed = 'Error: could not find or load main class';
  await expect(execute({ do: 'try-settings', keys: ['a.known'] })).rejects.toThrow(
    /did not print the list of Kafka's settings/,
  );
});

describe('try-program', () => {
  const step: Step = {
    do: 'try-program',
    mainClass: 'a.Tool',
    arguments: ['--at', 'ADDRESS', '--file', 'LOG'],
  };

  test('runs on the active controller, with its address and its log', async () => {
    const [trial] = await execute(step);
    expect(java.ran).toEqual([
      expect.stringMatching(
        /^controller-2 a\.Tool --at 127\.0\.0\.1:\d+ --file \/\S+\/__cluster_metadata-0\/0{20}\.log$/,
      ),
    ]);
    expect(trial).toEqual({
      what: 'a.Tool --at ADDRESS --file LOG',
      works: true,
      found: 'it exited with status 0',
    });
  });

  test.each([
    ['Error: Could not find or load main class a.Tool', 'b.Tool'],
    ['Error: no such file', 'a.Tool'],
  ])(
    'tries the newer name of a class only if the class is missing: after "%s", %s',
    async (printed, tried) => {
      java.answer = { exitCode: 1, printed };
      const [trial] = await execute({ ...step, movedTo: 'b.Tool' });
      expect(java.ran.at(-1)).toContain(tried);
      expect(trial).toMatchObject({ what: expect.stringContaining(tried) });
    },
  );

  test('runs on a broker, with its address', async () => {
    const [trial] = await execute({ ...step, on: 'broker' }, false);
    expect(java.ran).toEqual([expect.stringMatching(/^broker-1 a\.Tool --at 127\.0\.0\.1:\d+ --file /)]);
    expect(java.ran[0]).toContain(
      `127.0.0.1:${getPort(topology.nodes, topology.nodes.find(({ name }) => name === 'broker-1')!, 'replication')}`,
    );
    expect(trial).toMatchObject({ what: 'a.Tool --at ADDRESS --file LOG (at a broker)', works: true });
  });

  test.each([
    ['begin\njava.lang.IllegalStateException: no\n  at X\n', 'java.lang.IllegalStateException: no'],
    ['first\nlast\n\n', 'last'],
    ['', 'it printed nothing'],
  ])('reports the error if the program fails', async (printed, found) => {
    java.answer = { exitCode: 1, printed };
    expect((await execute(step))[0]).toMatchObject({ works: false, found });
  });
});

test('try-configuration passes the lines to the formatting tool, with an own log folder', async () => {
  const step: Step = {
    do: 'try-configuration',
    name: 'two lines',
    lines: ['node.id=1', 'process.roles=broker'],
  };
  expect(await execute(step)).toEqual([
    { what: 'two lines', works: true, found: 'the storage was formatted successfully' },
  ]);
  expect(written).toEqual([
    { '/tmp/tried.properties': 'node.id=1\nprocess.roles=broker\nlog.dirs=/tmp/tried\n' },
  ]);
  java.answer = { exitCode: 1, printed: 'Exception in thread "main": no such listener' };
  expect((await execute(step))[0]).toMatchObject({
    works: false,
    found: expect.stringMatching(/no such listener/),
  });
});

test('fails without an active controller', async () => {
  await expect(execute({ do: 'try-settings', keys: ['a'] }, false)).rejects.toThrow(/no active controller/);
});
