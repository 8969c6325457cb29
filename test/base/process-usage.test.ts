import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { readGroupUsage, sumUsage } from '../../src/base/process-usage.ts';

test.runIf(process.platform === 'linux')(
  'the usage of a group includes the program behind a shell',
  async () => {
    const script = `
    globalThis.held = Buffer.alloc(100e6, 1);
    for (let i = 0; i < 200; i++) fs.openSync('/dev/null');
    console.log('ready');
    process.stdin.resume();`;
    const shell = spawn('sh', ['-c', '"$0" -e "$1"; true', process.execPath, script], { detached: true });
    await once(shell.stdout, 'data');
    const { memoryBytes, descriptors } = readGroupUsage([shell.pid!]);
    shell.stdin.end();
    await once(shell, 'close');
    expect(memoryBytes).toBeGreaterThan(100e6);
    expect(descriptors).toBeGreaterThan(200);
    expect(readGroupUsage([shell.pid!])).toEqual({});
  },
);

test('a total is unknown if a part of it is', () => {
  expect(sumUsage([{ memoryBytes: 1, descriptors: 5 }, { memoryBytes: 2 }])).toEqual({ memoryBytes: 3 });
});
