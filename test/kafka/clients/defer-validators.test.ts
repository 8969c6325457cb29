import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('the import compiles no validator, and a client still refuses wrong options', () => {
  const module = new URL('../../../src/kafka/clients/defer-validators.ts', import.meta.url);
  const script = `
    await (await import('${module}')).deferValidators();
    const { ajv, Consumer } = await import('@platformatic/kafka');
    const compiled = [...ajv._cache.values()].filter((each) => each.validate).length;
    try {
      new Consumer({ clientId: 'a', groupId: 'b', bootstrapBrokers: 7, strict: true });
    } catch ({ message }) {
      console.log(JSON.stringify({ compiled, message }));
    }`;
  const output = execFileSync(process.execPath, ['--eval', script], { encoding: 'utf8' });
  expect(JSON.parse(output)).toEqual({ compiled: 0, message: expect.stringContaining('bootstrapBrokers') });
}, 60_000);
