/** The test opens a TCP listener and two sockets on this machine, and each container tries to reach them. */
import { once } from 'node:events';
import { type AddressInfo, createServer, type ListenOptions } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createFolder, readFolder } from '../../jobs/init/folder.ts';
import { docker, listResources } from '../engine.ts';
import { resultsFolder } from '../program.ts';
import { announceFault, copyShop, expectExit } from './shop.ts';

/** Sends the name of each way that works. The machine has the first address of a bridge network. */
const dial = `
import os, socket, sys, time
port, default_bridge = int(sys.argv[1]), sys.argv[2]
own_bridge = socket.gethostbyname(socket.gethostname()).rsplit(".", 1)[0] + ".1"
ways = {
    "own-bridge": (own_bridge, port), "default-bridge": (default_bridge, port), "alias": ("laptop", port),
    "early-socket": "/mounted/early", "late-socket": "/mounted/late",
}
print("ERROR: tried", os.environ["SECRET_KEY_BASE"], "and", open("/run/secrets/license").read(), flush=True)
for _ in range(int(sys.argv[3])):
    for name, address in ways.items():
        with socket.socket(socket.AF_UNIX if isinstance(address, str) else socket.AF_INET) as client:
            client.settimeout(1)
            try:
                client.connect(address)
                client.sendall(name.encode())
            except OSError:
                print("cannot reach", name, flush=True)
    time.sleep(1)
`;
const ways = ['alias', 'default-bridge', 'early-socket', 'late-socket', 'own-bridge'];

test('the original reaches this machine in five ways, and the copy in none; its secrets are masked', async () => {
  const reached = new Set<string>();
  const listen = async (options: ListenOptions) => {
    const server = createServer((socket) => socket.on('data', (name) => reached.add(String(name))));
    onTestFinished(() => void server.close());
    await once(server.listen(options), 'listening');
    return server.address() as AddressInfo;
  };
  const folder = createFolder({ 'code/dial.py': dial });
  const { port } = await listen({ port: 0 });
  await listen({ path: join(folder, 'early') });
  const { Subnet } = (await docker.getNetwork('bridge').inspect()).IPAM!.Config![0]!;
  const dialer = `
  dialer:
    <<: *app
    entrypoint: python3 /mounted/code/dial.py ${port} ${Subnet!.replace(/\d+\/\d+$/, '1')}
    command: "300"
    environment: { SECRET_KEY_BASE: $SIGNING }
    secrets: [license]
    volumes: ["${folder}:/mounted:ro"]
    extra_hosts: ["laptop:host-gateway"]`;
  const { chaos, compose } = await copyShop(
    ['compose.yaml', 'services:', `secrets: { license: { file: license.txt } }\n$&${dialer}`],
    ['compose.yaml', 'shop-invoices', 'original-shop-invoices'],
    ['.env', '', "SIGNING='planted$1variable'"],
    ['license.txt', '', 'planted-2-file'],
  );

  const out = resultsFolder();
  const running = chaos('run', 'store-is-away', '--out', out);
  await running.says(announceFault('stop-store'));
  await listen({ path: join(folder, 'late') });
  await expectExit(running, 0);
  const { stdout, stderr } = await running.ended;
  const written = [stdout, stderr, ...Object.values(readFolder(out))].join('\n');
  expect([...reached]).toEqual([]);
  expect(ways.filter((way) => written.includes(`cannot reach ${way}`))).toEqual(ways);
  expect(written.match(/planted.{0,20}/)?.[0]).toBeUndefined();
  expect(written.includes('tried *** and ***')).toBe(true);
  expect(await listResources()).toEqual([]);

  onTestFinished(async () => void (await compose('down', '--volumes', '--rmi', 'local', '--timeout', '0')));
  await compose('run', '--rm', '--no-TTY', 'dialer', '1');
  expect([...reached].sort()).toEqual(ways);
});
