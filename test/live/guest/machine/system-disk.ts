/** The operating system of the guest: Debian 13 with its own kernel, systemd, AppArmor and Docker. */
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import { formatSources, readAptSources } from '../../../../src/drivers/docker/images/apt-sources.ts';
import { install, stateFolder } from '../../engines/stand-ins/engines.ts';

export const guestFolder = join(stateFolder, 'guest');

const release = 'trixie';
const packages = [
  ...['linux-image-cloud-amd64', 'systemd-sysv', 'dbus', 'udev', 'apparmor', 'docker.io', 'docker-cli'],
  // For Node.
  ...['libstdc++6', 'libatomic1'],
];
const files = {
  'etc/hostname': 'guest\n',
  'etc/hosts': '127.0.0.1 localhost guest\n',
  'etc/fstab': '/dev/vdb /var/lib/docker ext4 defaults\n/dev/vdc /opt ext4 defaults\n',
  'etc/systemd/system/agent.service': `[Unit]
After=docker.service
[Service]
Environment=HOME=/root PATH=/opt/node_modules/.bin:/usr/sbin:/usr/bin KAFKA_CHAOS_NO_INSTALL=1
WorkingDirectory=/root
ExecStart=/opt/node_modules/.bin/node /opt/agent.mjs
Restart=always
StandardOutput=journal+console
[Install]
WantedBy=multi-user.target
`,
};

/** Builds the system, unless an earlier run has built it from the same definition. */
export async function provideSystem(): Promise<Record<'disk' | 'kernel' | 'initrd', string>> {
  const hash = createHash('sha256').update(JSON.stringify([release, packages, files]));
  const folder = join(guestFolder, `system-${hash.digest('hex').slice(0, 12)}`);
  if (!existsSync(folder)) await buildSystem(folder);
  return { disk: join(folder, 'disk'), kernel: join(folder, 'vmlinuz'), initrd: join(folder, 'initrd.img') };
}

async function buildSystem(target: string): Promise<void> {
  await install({ mmdebstrap: 'mmdebstrap' });
  const folder = `${target}-unfinished`;
  const root = join(folder, 'root');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  await runCommand('mmdebstrap', ['--variant=apt', `--include=${packages.join(',')}`, release, root, '-'], {
    input: formatSources(readAptSources(), 'bookworm', release),
    needsCleanShutdown: true,
  });
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  }
  await runCommand('chroot', [root, 'systemctl', 'enable', 'agent']);
  for (const name of ['vmlinuz', 'initrd.img']) copyFileSync(join(root, name), join(folder, name));
  await writeDisk(root, join(folder, 'disk'));
  rmSync(root, { recursive: true });
  renameSync(folder, target);
}

/** The file is sparse, so its free space takes no room. */
export async function writeDisk(content: string, file: string): Promise<void> {
  await install({ 'mkfs.ext4': 'e2fsprogs' });
  rmSync(file, { force: true });
  await runCommand('mkfs.ext4', ['-q', '-O', '^has_journal', '-d', content, file, '8G']);
}
