import { beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { connectEngine } from '../../../src/drivers/docker/engine/engine.ts';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { setup } from '../../../src/entry/commands/setup.ts';
import { image } from '../../../src/session/options/shared-options.ts';
import { terminalOf } from './quiet-terminal.ts';

vi.mock('../../../src/drivers/docker/engine/engine.ts', () => ({
  connectEngine: vi.fn(async () => ({ version: async () => ({ Version: '29' }) })),
}));
vi.mock('../../../src/drivers/docker/images/toxiproxy-image.ts', () => ({
  findToxiproxyImage: async () => 'toxiproxy',
}));
vi.mock('../../../src/drivers/docker/images/kafka-image.ts', () => ({
  findKafkaImage: vi.fn(async () => ({ reference: 'kafka', source: 'local' })),
}));
vi.mock('../../../src/drivers/docker/images/class-archive.ts');
beforeEach(() => vi.clearAllMocks());

const setUp = (kafka: string) => setup({ kafka }, terminalOf());

test('accepts spaces between versions', async () => {
  await setUp('3.9.2, 4.3.1');
  const versions = vi.mocked(findKafkaImage).mock.calls.map(([, { version }]) => version);
  expect(versions).toEqual(['3.9.2', '4.3.1']);
});

test.each([['newest'], ['2.8.2'], ['']])(
  'refuses version "%s" before it looks for an engine',
  async (version) => {
    await expect(setUp(`3.9.2,${version}`)).rejects.toThrow(UsageError);
    expect(connectEngine).not.toHaveBeenCalled();
  },
);

test('refuses several versions for one image', async () => {
  await expect(setup({ kafka: '3.9.2,4.3.1', image: 'ours' }, terminalOf())).rejects.toThrow(
    'an image contains one Kafka version',
  );
});

test('refuses an empty name of an image', () => {
  expect(() => image.image.read('', '--image')).toThrow(
    new UsageError('--image is empty; specify an image, or remove the option'),
  );
});
