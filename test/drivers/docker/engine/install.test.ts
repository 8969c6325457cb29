import { describe, expect, it } from 'vitest';
import { adviseInstall } from '../../../../src/drivers/docker/engine/engine.ts';
import { findInstallObstacle, isDebianLike } from '../../../../src/drivers/docker/engine/install.ts';

const debian = 'PRETTY_NAME="Debian GNU/Linux 12"\nID=debian\nVERSION_CODENAME=bookworm\n';
const root = { platform: 'linux', isRoot: true, osRelease: debian, installForbidden: false } as const;

describe('packages can be installed', () => {
  it('on Debian, Ubuntu and distributions based on them', () => {
    expect(findInstallObstacle(root)).toBeUndefined();
    expect(isDebianLike('NAME=Ubuntu\nID=ubuntu\nID_LIKE=debian\n')).toBe(true);
    expect(isDebianLike('ID=linuxmint\nID_LIKE="ubuntu debian"\n')).toBe(true);
  });

  it('on no other system', () => {
    expect(isDebianLike('ID=fedora\nHOME_URL="https://debian.example/"\n')).toBe(false);
    expect(findInstallObstacle({ ...root, osRelease: 'ID=fedora\n' })).toMatch(/only on Debian and Ubuntu/);
    expect(findInstallObstacle({ ...root, platform: 'darwin' })).toMatch(/only on Debian and Ubuntu/);
  });

  it('only by root, and only if it is allowed', () => {
    expect(findInstallObstacle({ ...root, isRoot: false })).toMatch(/only as root/);
    expect(findInstallObstacle({ ...root, installForbidden: true })).toMatch(/KAFKA_CHAOS_NO_INSTALL/);
  });
});

it('the advice for a missing engine depends on the machine', () => {
  expect(adviseInstall({ ...root, platform: 'darwin', osRelease: '' })).toBe(
    'install Docker Desktop and start it',
  );
  expect(adviseInstall({ ...root, isRoot: false })).not.toContain('\n');
});
