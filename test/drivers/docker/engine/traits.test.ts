import { expect, test } from 'vitest';
import { requireClosedNetworks } from '../../../../src/drivers/docker/engine/traits.ts';

const check = (info: object) => requireClosedNetworks({ info: async () => info } as never);

test('only Podman as root cannot keep a Compose project away from the machine', async () => {
  await expect(check({ BuildahVersion: '1.28', Rootless: false })).rejects.toThrow('Podman as root');
  await expect(check({ BuildahVersion: '1.28', Rootless: true })).resolves.toBeUndefined();
  await expect(check({})).resolves.toBeUndefined();
});
